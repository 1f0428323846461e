using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.S3.Values;

/// <summary>
/// Everything in which S3 depends on the node's profile. A request names its dialect, so that what a replica does with
/// an entry never depends on its own profile. This class is the reference profile: status 4xx, 501 and 503 say that
/// nothing was done, 500 that the outcome is unknown.
/// </summary>
internal class S3Dialect
{
    /// <summary>The parameter of a replicated request that holds <see cref="Name"/>.</summary>
    public const string Parameter = "dialect";

    public static S3Dialect Reference { get; } = new();

    /// <summary>Null for the reference profile.</summary>
    public virtual string? Name => null;

    /// <summary>The least size of every part of an upload but the last.</summary>
    public virtual int MinPartBytes => 0;

    /// <summary>Whether <c>/bucket/</c> is an object with an empty key, and not the bucket.</summary>
    public virtual bool AllowsEmptyKey => false;

    /// <summary>Whether a full page of a listing is called truncated even if no key follows.</summary>
    public virtual bool TruncatesFullPage => false;

    public virtual string DefaultContentType => "binary/octet-stream";

    /// <summary>The response of a follower whose leader map lacks the leader; null if the map is not needed.</summary>
    public virtual S3Answer? LeaderUnmapped => null;

    /// <summary>The request was carried out.</summary>
    public virtual S3Answer Done(S3Answer answer) => answer;

    /// <summary>The request was refused and changed nothing.</summary>
    /// <param name="error">Why.</param>
    /// <param name="path">The bucket and the key, as far as the request names them.</param>
    public virtual S3Answer Refused(S3Exception error, string[] path) => S3Answer.Of(error);

    /// <summary>The cluster did not carry out the request, or may not have.</summary>
    public virtual S3Answer Failed(InnerAnswer answer, string[] path) =>
        S3Answer.Of(
            answer.End == InnerEnd.NotDone ? S3Exception.NotDone(answer.Error) : S3Exception.Unknown(answer.Error));
}

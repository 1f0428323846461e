using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.S3.Values;

/// <summary>
/// The profile-specific behavior of S3. Each replicated request names its dialect, so replicas agree whatever their
/// profile. In this reference dialect, 4xx, 501 and 503 mean no effect, and 500 an unknown outcome.
/// </summary>
internal class S3Dialect
{
    /// <summary>The parameter of a replicated request that holds <see cref="Name"/>.</summary>
    public const string Parameter = "dialect";

    public static S3Dialect Reference { get; } = new();

    /// <summary>The dialect's name in replicated requests; null for the reference profile.</summary>
    public virtual string? Name => null;

    /// <summary>The least size of every part of an upload but the last.</summary>
    public virtual int MinPartBytes => 0;

    /// <summary>Whether <c>/bucket/</c> is an object with an empty key, and not the bucket.</summary>
    public virtual bool AllowsEmptyKey => false;

    /// <summary>Whether a full page of a listing is called truncated even if no key follows.</summary>
    public virtual bool TruncatesFullPage => false;

    public virtual string DefaultContentType => "binary/octet-stream";

    /// <summary>
    /// A follower's response when it has no address configured for the leader; null if this dialect needs no such
    /// address.
    /// </summary>
    public virtual S3Answer? LeaderUnmapped => null;

    public virtual S3Answer Done(S3Answer answer) => answer;

    /// <summary>Builds the response to a rejected request, which changed nothing.</summary>
    /// <param name="path">The bucket and the key, as far as the request names them.</param>
    public virtual S3Answer Refused(S3Exception error, string[] path) => S3Answer.Of(error);

    /// <summary>Builds the response to a cluster failure with a definite or unknown outcome.</summary>
    public virtual S3Answer Failed(InnerAnswer answer, string operation, string[] path) =>
        S3Answer.Of(
            answer.End == InnerEnd.NotDone ? S3Exception.NotDone(answer.Error) : S3Exception.Unknown(answer.Error));
}

using System.Collections.Immutable;

namespace Elastickv.Jepsen.Workloads.S3;

/// <summary>One process's client for an S3 bucket. Errors are returned rather than thrown.</summary>
internal interface IObjectStore : IAsyncDisposable
{
    bool IsUsable { get; }

    Task<ObjectAnswer> PutAsync(string key, string body, CancellationToken cancellationToken);

    /// <summary>Writes an object by multipart upload. It becomes visible only on completion.</summary>
    Task<ObjectAnswer> UploadAsync(string key, ImmutableArray<string> parts, CancellationToken cancellationToken);

    Task<ObjectAnswer> GetAsync(string key, CancellationToken cancellationToken);

    /// <summary>Reads the entity tag, without quotes, that the listing has for an object.</summary>
    Task<ObjectAnswer> FindTagAsync(string key, CancellationToken cancellationToken);
}

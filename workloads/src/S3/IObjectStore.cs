using System.Collections.Immutable;
using System.ComponentModel;

namespace Elastickv.Jepsen.Workloads.S3;

/// <summary>A bucket as one process uses it: one request at a time, each sent once. Trouble is an answer and no exception.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IObjectStore : IAsyncDisposable
{
    /// <summary>False once every further request would fail.</summary>
    bool IsUsable { get; }

    Task<ObjectAnswer> PutAsync(string key, string body, CancellationToken cancellationToken);

    /// <summary>Uploads an object in parts. It is there once all are, and the upload is completed.</summary>
    Task<ObjectAnswer> UploadAsync(string key, ImmutableArray<string> parts, CancellationToken cancellationToken);

    /// <summary>Reads the body of an object.</summary>
    Task<ObjectAnswer> GetAsync(string key, CancellationToken cancellationToken);

    /// <summary>Reads the entity tag, without quotes, that the listing has for an object.</summary>
    Task<ObjectAnswer> FindTagAsync(string key, CancellationToken cancellationToken);
}

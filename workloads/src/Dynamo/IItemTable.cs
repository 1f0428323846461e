using System.Collections.Immutable;
using System.ComponentModel;

namespace Elastickv.Jepsen.Workloads.Dynamo;

/// <summary>A table whose items hold a list each, as one process uses it: one request at a time, each sent once. Trouble is an answer and no exception.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IItemTable : IAsyncDisposable
{
    /// <summary>False once every further request would fail.</summary>
    bool IsUsable { get; }

    /// <summary>Appends a value to the list of each key, all at one moment.</summary>
    Task<ItemAnswer> AppendAsync(ImmutableArray<KeyValuePair<string, string>> values, CancellationToken cancellationToken);

    /// <summary>Reads the lists of these keys at one moment; that of an item that is not there is empty.</summary>
    Task<ItemAnswer> ReadAsync(ImmutableArray<string> keys, CancellationToken cancellationToken);
}

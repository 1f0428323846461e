using System.Collections.Immutable;

namespace Elastickv.Jepsen.Workloads.Dynamo;

/// <summary>
/// One process's client for a table whose items each hold a list. Requests are never retried, and errors are returned
/// rather than thrown.
/// </summary>
internal interface IItemTable : IAsyncDisposable
{
    bool IsUsable { get; }

    /// <summary>Atomically appends one value to each key's list.</summary>
    Task<ItemAnswer> AppendAsync(ImmutableArray<KeyValuePair<string, string>> values, CancellationToken cancellationToken);

    /// <summary>Atomically reads the keys' lists. A missing item yields an empty list.</summary>
    Task<ItemAnswer> ReadAsync(ImmutableArray<string> keys, CancellationToken cancellationToken);
}

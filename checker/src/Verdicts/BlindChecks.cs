namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>
/// The checks that need elastickv's own formats, and so are off where a build has others. Each is named
/// <c>check:place</c>. The names are stable, because campaigns compare them between builds and users waive them.
/// </summary>
internal static class BlindChecks
{
    /// <summary>Each row is sealed as its position requires, and holds what a client wrote.</summary>
    public const string StoreRows = "rows:store", SnapshotRows = "rows:snapshots";

    /// <summary>Replicas have the same rows.</summary>
    public const string Replicas = "replicas:store";

    /// <summary>The rows are those that the log's entries write.</summary>
    public const string LoggedRows = "rows:log";

    /// <summary>Every writer is registered.</summary>
    public const string Registry = "registry:store";

    /// <summary>The sidecar and the admin replies agree with the log's key changes.</summary>
    public const string KeyEntries = "keys:log";

    /// <summary>Every row or file is of a known kind, and no file is missing or left over.</summary>
    public const string KnownRows = "known:store", KnownFiles = "known:files";

    /// <summary>Lists each item once. A check that is off keeps its first reason, and all suggested lines.</summary>
    public static IEnumerable<Untested> Merge(IEnumerable<Untested> items) =>
        from item in items
        group item by item.Reason == UntestedReason.UnknownFormat ? new(item.Reason, item.Name, "") : item into same
        select same.Skip(1).Any() ? same.First() with { Lines = [.. SuggestedLines.Of(same)] } : same.First();
}

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>One request of a log entry, as it stands there.</summary>
/// <param name="Phase">0 for a single step; then PREPARE, COMMIT and ABORT.</param>
/// <param name="Start">The timestamp at which it read.</param>
/// <param name="Rows">Its mutations in order. Of commands, only a single plain SET names its row.</param>
/// <param name="Reads">Keys that must not have changed since <paramref name="Start"/>.</param>
internal sealed record DecodedRequest(
    ulong Phase, ulong Start, List<RequestedRow> Rows, List<ReadOnlyMemory<byte>> Reads)
{
    public const ulong OnePhase = 0, Prepare = 1, Abort = 3;

    /// <summary>Whether it holds commands that each replica runs, as the reference node logs them.</summary>
    public bool HasCommands { get; init; }

    /// <summary>Null outside a transaction.</summary>
    public TransactionMeta? Meta { get; init; }

    /// <summary>The version of the route catalog that it names, or 0.</summary>
    public ulong RouteVersion { get; init; }
}

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>One raw request decoded from a Raft log entry.</summary>
/// <param name="Phase">0 for one-phase commit; then PREPARE, COMMIT and ABORT.</param>
/// <param name="Start">The timestamp at which it read.</param>
/// <param name="Rows">The mutations in order. For logged commands, only a lone plain SET yields a row.</param>
/// <param name="Reads">Keys that must not have changed since <paramref name="Start"/>.</param>
internal sealed record DecodedRequest(
    ulong Phase, ulong Start, List<RequestedRow> Rows, List<ReadOnlyMemory<byte>> Reads)
{
    public const ulong OnePhase = 0, Prepare = 1, Abort = 3;

    /// <summary>
    /// Whether the request holds commands for each replica to execute, which is the reference node's log format.
    /// </summary>
    public bool HasCommands { get; init; }

    /// <summary>The transaction metadata; null for a non-transactional request.</summary>
    public TransactionMeta? Meta { get; init; }
}

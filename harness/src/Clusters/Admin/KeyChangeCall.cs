using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>A bootstrap, cutover or rotation with all its arguments, so that it can be sent again unchanged.</summary>
/// <param name="Writers">
/// The writers of a bootstrap, or else the proposer. An epoch below the registered one halts every replica.
/// </param>
internal sealed record KeyChangeCall(EncryptionEntryKind Kind, ImmutableArray<WriterRegistryEntry> Writers)
{
    private const string Active = "already active: ";

    /// <summary>The new storage key of a bootstrap or a rotation.</summary>
    public DataKey? Storage { get; init; }

    /// <summary>The new raft key of a bootstrap or a rotation.</summary>
    public DataKey? Raft { get; init; }

    /// <summary>Checks whether a summary says that the cutover had been made before.</summary>
    public static bool FoundActive(string? summary) =>
        summary?.EndsWith($"{Active}{true}", StringComparison.Ordinal) == true;

    /// <summary>Returns the index of the log entry and, for a cutover, what the leader found.</summary>
    /// <exception cref="GrpcException">The node refuses the call, or does not answer in time.</exception>
    public async Task<(ulong Index, string? Summary)> SendAsync(
        EncryptionAdmin admin, TimeSpan timeout, CancellationToken stop)
    {
        switch (Kind)
        {
            case EncryptionEntryKind.Bootstrap:
                return ((await admin.BootstrapAsync(Storage!, Raft!, Writers, timeout, stop)).AppliedIndex, null);
            case EncryptionEntryKind.EnableStorageEnvelope:
                var store = await admin.EnableStorageEnvelopeAsync(Writers[0], timeout, stop);
                return (store.AppliedIndex, Summarize(store.CapabilitySummary.Count, store.WasAlreadyActive));
            case EncryptionEntryKind.EnableRaftEnvelope:
                var log = await admin.EnableRaftEnvelopeAsync(Writers[0], timeout, stop);
                return (log.AppliedIndex, Summarize(log.CapabilitySummary.Count, log.WasAlreadyActive));
            default:
                var purpose =
                    Raft is null ? RotateDEKRequest.Types.Purpose.Storage : RotateDEKRequest.Types.Purpose.Raft;
                var rotation = await admin.RotateAsync(purpose, Raft ?? Storage!, Writers[0], timeout, stop);
                return (rotation.AppliedIndex, null);
        }

        static string Summarize(int members, bool wasActive) => $"{members} members, {Active}{wasActive}";
    }
}

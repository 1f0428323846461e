using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// Identifies committed key changes that every node rejected: no sidecar shows them and none was acknowledged. Without
/// a timeline, no change counts as rejected.
/// </summary>
internal sealed class RefusedKeyChanges(RunRecord run, DiskKeys keys)
{
    private readonly List<Sidecar> _sidecars = [.. run.Disks.Select(keys.SidecarOf).OfType<Sidecar>()];

    /// <summary>
    /// Whether rejected key changes can be detected. That needs a timeline without retirements, which also remove keys
    /// from sidecars.
    /// </summary>
    private readonly bool _canTell =
        run.Timeline.Any(entry => entry.Data is RolloutEnded) && !KeyRetirement.IsIn(run.Timeline);

    public bool Contains(EncryptionEntry entry) => _canTell && _sidecars.Count > 0
        && !_sidecars.Exists(sidecar => Shows(sidecar, entry)) && !run.Timeline.Any(reply => Acknowledges(reply, entry));

    private static bool Shows(Sidecar sidecar, EncryptionEntry entry) => entry.Kind switch
    {
        EncryptionEntryKind.EnableStorageEnvelope => sidecar.StorageEnvelopeActive,
        EncryptionEntryKind.EnableRaftEnvelope => sidecar.RaftCutover != 0,
        _ => sidecar.Keys.ContainsKey(entry.KeyId),
    };

    private static bool Acknowledges(RunEvent reply, EncryptionEntry entry) => (entry.Kind, reply.Data) switch
    {
        (_, KeyChangeAcknowledged change) => (change.Change, change.Key) == (entry.Kind, entry.KeyId),
        (EncryptionEntryKind.EnableStorageEnvelope, _) => reply is { Kind: RunEventKind.Phase, Name: Phase.Phase1 },
        (EncryptionEntryKind.EnableRaftEnvelope, _) => reply is { Kind: RunEventKind.Phase, Name: Phase.Phase2 },
        (_, RolloutEnded step) => step.StorageKey == entry.KeyId || step.RaftKey == entry.KeyId,
        _ => false,
    };
}

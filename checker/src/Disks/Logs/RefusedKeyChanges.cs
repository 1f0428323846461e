using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// A node may refuse a committed change of keys, if every node does and no caller was told that it succeeded. The
/// sidecars and the timeline show that. Without a timeline the replies are not known, and every entry counts.
/// </summary>
internal sealed class RefusedKeyChanges(RunRecord run, DiskKeys keys)
{
    private readonly List<Sidecar> _sidecars = [.. run.Disks.Select(keys.SidecarOf).OfType<Sidecar>()];

    /// <summary>A retired key has left the sidecars too.</summary>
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

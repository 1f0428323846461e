using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>
/// Derives the ordered list of rollout phases from the disks: cutovers from the sidecars, and rotations from the Raft
/// log. A rotation whose entry was compacted away is placed by the order of the canaries.
/// </summary>
internal static class ShownPhases
{
    public static ImmutableArray<string> Of(RunRecord run, DiskKeys keys, IReadOnlyList<Sidecar> sidecars)
    {
        // A backup without a sidecar shows no phase, but the phase of each value must have been reached.
        if (sidecars.Count == 0 && !run.Canaries.IsEmpty && !run.Disks.IsEmpty && run.Disks.All(ClusterDisks.IsBackup))
            return Phase.All[..(run.Canaries.Max(canary => Phase.All.IndexOf(canary.Phase)) + 1)];

        var known = new List<(ulong Index, string Phase)> { (0, Phase.Phase0) };
        if (sidecars.Any(sidecar => sidecar.ActiveStorage != 0))
            known.Add((1, Phase.Bootstrapped));
        if (sidecars.Any(sidecar => sidecar.StorageEnvelopeActive))
            known.Add((Math.Max(1, keys.StorageCutover), Phase.Phase1));
        if (keys.RaftCutover != 0)
            known.Add((keys.RaftCutover, Phase.Phase2));
        var rotations = Rotations(run, keys);
        var unplaced = new List<string>();
        foreach (var (purpose, phase) in new[] { (KeyPurpose.Storage, Phase.RotatedStorage), (KeyPurpose.Raft, Phase.RotatedRaft) })
        {
            if (rotations.TryGetValue(purpose, out var index))
                known.Add((index, phase));
            else if (sidecars.Any(sidecar => sidecar.Keys.Values.Count(key => key.Purpose == purpose) > 1))
                unplaced.Add(phase);
        }

        var order = known.OrderBy(reached => reached.Index).Select(reached => reached.Phase).ToList();
        foreach (var phase in unplaced)
            order.Insert(PlaceByValues(run, order, phase), phase);
        return [.. order];
    }

    /// <summary>The index of the first rotation of each purpose that any log still holds.</summary>
    private static Dictionary<KeyPurpose, ulong> Rotations(RunRecord run, DiskKeys keys)
    {
        var committed = CommittedLog.Of(run);
        var first = new Dictionary<KeyPurpose, ulong>();
        foreach (var entry in run.Disks.SelectMany(image => KeyEntries.Of(image, keys).All))
        {
            if (!committed.IsLost(entry)
                && OpenedEntries.EncryptionOf(entry, keys) is { Kind: EncryptionEntryKind.Rotation, Purpose: var use })
                first[use] = Math.Min(entry.Index, first.GetValueOrDefault(use, ulong.MaxValue));
        }

        return first;
    }

    /// <summary>
    /// Returns where a phase belongs in <c>order</c>, judging by the order in which each phase's canaries were written.
    /// Defaults to the end.
    /// </summary>
    private static int PlaceByValues(RunRecord run, List<string> order, string phase)
    {
        var written = run.Canaries.Select(canary => canary.Phase).Distinct(StringComparer.Ordinal).ToList();
        var before = written.TakeWhile(name => name != phase).LastOrDefault(order.Contains);
        return written.Contains(phase) && before is not null ? order.IndexOf(before) + 1 : order.Count;
    }
}

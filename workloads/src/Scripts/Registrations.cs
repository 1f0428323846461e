using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Finds the nodes of a life that have not yet registered their epochs under the keys in use.</summary>
internal sealed class Registrations(StepContext step)
{
    /// <summary>Returns null if the registry has the node's epoch under each key whose cutover is made.</summary>
    public static PendingWait? FindMissing(string node, Sidecar own, IDictionary<uint, uint> registered)
    {
        (bool IsInUse, uint Id)[] keys =
            [(own.StorageEnvelopeActive, own.ActiveStorage), (own.RaftCutover != 0, own.ActiveRaft)];
        foreach (var (_, id) in keys.Where(key => key.IsInUse))
        {
            var epoch = own.Keys.GetValueOrDefault(id)?.LocalEpoch ?? 0;
            var hasRow = registered.TryGetValue(id, out var seen);
            if (!hasRow || seen < epoch)
            {
                return new(
                    $"{node} does not register",
                    $"{node} did not register epoch {epoch} under key {id}",
                    hasRow ? $"the registry has epoch {seen}" : "the registry has no row for it");
            }
        }

        return null;
    }

    public async Task<PendingWait?> FindMissingAsync()
    {
        var encrypting = step.Nodes.Where(node => node != step.Subject || step.State.Flags.Without.IsEmpty);
        foreach (var node in encrypting.Where(node => node.IsRunning))
        {
            if (await node.ReadSidecarAsync(step.Stop) is { } own && await ReadEpochsAsync(node) is { } registered
                && FindMissing(node.Id, own, registered) is { } missing)
                return missing;
        }

        return null;
    }

    /// <summary>
    /// Returns a node's registered epochs by key. Returns null if the leader shows no registry, which leaves nothing to
    /// wait for.
    /// </summary>
    private async Task<IDictionary<uint, uint>?> ReadEpochsAsync(ScriptedNode node)
    {
        var leader = step.Leader;
        var asking = leader.Encryption.ResyncSidecarAsync(node.FullId, step.Timeout, step.Stop);
        if (await StepContext.AnswerAsync(asking) != LifeOutcome.Accepted)
            return null;
        if ((await asking).WriterRegistryForCaller is { Count: > 0 } reported)
            return reported;

        // Older builds leave that field empty, so only the leader's store can tell.
        using var noKeys = new KeyRing();
        var image = await DiskCopies.CopyAsync(leader.Node, step.State.Images[step.Nodes.IndexOf(leader)], step.Stop);
        return new DecodedDisk(image, noKeys).Registry is [_, ..] rows
            ? rows.Where(row => row.FullNode == node.FullId).GroupBy(row => row.KeyId)
                .ToDictionary(same => same.Key, same => same.Max(row => (uint)row.LastSeen))
            : null;
    }
}

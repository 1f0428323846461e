using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Finds the nodes of a life that have not yet registered their epochs under the keys in use.</summary>
internal sealed class Registrations(StepContext step)
{
    /// <summary>How long only <c>ResyncSidecar</c> is asked, since a copy of the store costs more.</summary>
    private static readonly TimeSpan CopyInterval = TimeSpan.FromSeconds(2);

    private long _lastCopy = TimeProvider.System.GetTimestamp();

    /// <summary>The nodes whose registration the leader's store has, although its reply does not show it.</summary>
    private readonly HashSet<string> _hidden = new(StringComparer.Ordinal);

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
        foreach (var node in encrypting.Where(node => node.IsRunning && !_hidden.Contains(node.Id)))
        {
            if (await node.ReadSidecarAsync(step.Stop) is { } own && await FindMissingAsync(node, own) is { } missing)
                return missing;
        }

        return null;
    }

    /// <summary>Returns null also if the leader shows no registry, which leaves nothing to wait for.</summary>
    private async Task<PendingWait?> FindMissingAsync(ScriptedNode node, Sidecar own)
    {
        var asking = step.Leader.Encryption.ResyncSidecarAsync(node.FullId, step.Timeout, step.Stop);
        if (await StepContext.AnswerAsync(asking) != LifeOutcome.Accepted)
            return null;

        // If a build leaves that field empty, only the leader's store can tell.
        if ((await asking).WriterRegistryForCaller is not { Count: > 0 } reported)
            return await ReadStoreAsync(node) is { } stored ? FindMissing(node.Id, own, stored) : null;
        if (FindMissing(node.Id, own, reported) is not { } missing)
            return null;

        // A changed reply is a change to review, and must not look like a node that does not register.
        if (TimeProvider.System.GetElapsedTime(_lastCopy) >= CopyInterval)
        {
            if (await ReadStoreAsync(node) is { } rows && FindMissing(node.Id, own, rows) is null)
            {
                _hidden.Add(node.Id);
                return null;
            }

            _lastCopy = TimeProvider.System.GetTimestamp();
        }

        return missing with { Found = $"by the leader's reply to ResyncSidecar, {missing.Found}" };
    }

    /// <summary>Returns a node's epochs by key from the leader's store; null if that has no registry.</summary>
    private async Task<IDictionary<uint, uint>?> ReadStoreAsync(ScriptedNode node)
    {
        using var noKeys = new KeyRing();
        var leader = step.Leader;
        var image = await DiskCopies.CopyAsync(leader.Node, step.State.Images[step.Nodes.IndexOf(leader)], step.Stop);
        return new DecodedDisk(image, noKeys) is { CanReadRows: true, Registry: [_, ..] rows }
            ? rows.Where(row => row.FullNode == node.FullId).GroupBy(row => row.KeyId)
                .ToDictionary(same => same.Key, same => same.Max(row => (uint)row.LastSeen))
            : null;
    }
}

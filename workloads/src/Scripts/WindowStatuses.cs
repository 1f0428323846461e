using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Checks the replies to the calls of <c>GetSidecarState</c> that met a held rotation.</summary>
internal sealed class WindowStatuses(StepContext step, ClusterStep.Window window)
{
    private readonly ConcurrentQueue<SidecarStateReport> _replies = new();

    /// <summary>The index of the rotation's entry; null if the window holds none before the question.</summary>
    private ulong? _index;

    /// <summary>
    /// Notes the held rotation. In other windows the question and the commit race, and so could meet U-67 by chance.
    /// </summary>
    public async Task NoteRotationAsync(ScriptedNode leader)
    {
        if (window is { Operation: KeyCall { Verb: KeyVerb.RotateStorage or KeyVerb.RotateRaft } }
            and ({ Hold: Hold.Apply, Intruder: ClusterStep.Clients } or { Intruder: ClusterStep.Reelect }))
            _index = await new LoggedKeyChanges(step, leader).FindNewAsync();
    }

    public async Task AskAsync(EncryptionAdmin admin, TimeSpan timeout) =>
        _replies.Enqueue(await admin.GetSidecarStateAsync(timeout, step.Stop));

    /// <summary>Must precede any other rotation. If a new leader has dropped the entry, nothing is checked.</summary>
    public async Task CheckAsync(ScriptedNode leader)
    {
        if (_index is not { } index || window.Operation is not KeyCall { Key: { } key, IsOfRaft: var isRaft }
            || await leader.ReadSidecarAsync(step.Stop) is not { } now
            || (isRaft ? now.ActiveRaft : now.ActiveStorage) != key)
            return;
        foreach (var reply in _replies.Where(reply => reply.LatestAppliedIndex >= index))
        {
            if ((isRaft ? reply.ActiveRaftId : reply.ActiveStorageId) is var active && active == key)
                continue;
            step.Outcome.Add(LifeOutcome.Violations, LifeViolations.StaleStatus);
            step.Outcome.Evidence.AddProof(
                "GetSidecarState",
                $"key {active} is active at index {reply.LatestAppliedIndex}, but entry {index} rotates to key {key}");
        }
    }
}

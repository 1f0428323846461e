using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>
/// Interferes with a node's reads of its sidecar. elastickv reads that file for most calls and each key change. In a
/// build that keeps it in memory, the step misses its aim.
/// </summary>
internal sealed class ReadTraps(StepContext step)
{
    private static readonly TimeSpan CallDeadline = TimeSpan.FromSeconds(1);

    private readonly KeyCalls _calls = new(step);

    private byte[] Content => SidecarFile.Of(step.State.Subject)?.ReadContent().ToArray()
        ?? throw new NotSupportedException("a sidecar");

    public async Task TakeAsync(ClusterStep.TrapRead trap)
    {
        var good = Content;
        using var leases = new SidecarLeases(step, step.Subject, good);
        var odd = trap.Trap switch { ReadTrap.Torn => [(byte)'{'], ReadTrap.Rotated => Rotate(good), _ => null };
        var taking = trap.Inner is ClusterStep.Restart start
            ? new NodeStarts(step).StartAsync(start, restored: InstallFirst)
            : await BeginAsync((KeyCall)trap.Inner);
        var waited = await leases.CatchAsync(trap.Aim, taking, odd);
        if (waited is null)
            step.Miss($"{trap.Aim} of the sidecar did not happen");
        if (trap.Trap != ReadTrap.Held)
            waited?.Dispose();
        await taking;
        leases.Dispose();
        if (odd is not null && File.Exists(leases.Path)
            && (await File.ReadAllBytesAsync(leases.Path, step.Stop)).SequenceEqual(odd))
            leases.Install();

        void InstallFirst() => leases.Install(trap.Aim.Number == 1 ? odd : null);

        async Task<Task> BeginAsync(KeyCall call)
        {
            var (first, _) = await _calls.PrepareAsync(call, step.Leader);
            var second = trap.Second is null ? null : (await _calls.PrepareAsync(trap.Second, step.Leader)).Send;
            await leases.ParkTimerAsync();
            InstallFirst();
            return CallAsync(call, first, second);
        }

        async Task CallAsync(KeyCall call, KeyCalls.Prepared first, KeyCalls.Prepared? second)
        {
            var answer =
                await KeyCalls.AnswerWithinAsync(first, trap.Trap == ReadTrap.Held ? CallDeadline : step.Timeout);
            step.Outcome.Add(LifeOutcome.Answer, $"the call: {answer}");
            if (answer == LifeOutcome.Accepted)
                _calls.Acknowledge(call);
            if (second is not null)
                step.Outcome.Add(
                    LifeOutcome.Answer, $"the second: {await KeyCalls.AnswerWithinAsync(second, CallDeadline)}");

            // The node counts a deadline from the call's arrival, so it ends there a little later.
            if (answer == StepContext.NoAnswer)
                await Task.Delay(CallDeadline / 2, TimeProvider.System, step.Stop);
        }
    }

    /// <summary>Makes the follower lead, and sends it calls while its startup rotation waits for the sidecar.</summary>
    public async Task LeadAsync(ImmutableArray<KeyCall> calls)
    {
        using var leases = new SidecarLeases(step, step.Subject, Content);
        var (node, starts, prepared) = (step.Subject, new NodeStarts(step), new List<KeyCalls.Prepared>());
        await starts.PromoteAsync();
        foreach (var call in calls)
            prepared.Add((await _calls.PrepareAsync(call, node)).Send);
        leases.Install();
        var (gate, path, written) = (leases.Gate!, leases.Path, File.GetLastWriteTimeUtc(leases.Path));
        await step.Leader.Raft.TransferLeadershipAsync(node.Id, node.Addresses.Raft, step.Timeout, step.Stop);
        await step.WaitAsync(async () =>
            (await node.FindStatusAsync(0, step.Timeout, step.Stop))?.State == RaftAdminState.Leader
            && (gate.IsWanted || File.GetLastWriteTimeUtc(path) != written)
                ? null
                : "the keys are not rotated on startup");
        if (File.GetLastWriteTimeUtc(path) != written)
            step.Miss("the startup rotation did not read the sidecar");
        foreach (var (call, send) in calls.Zip(prepared))
        {
            var answer = await KeyCalls.AnswerWithinAsync(send, CallDeadline);
            step.Outcome.Add(LifeOutcome.Answer, $"{KeyCall.Spell(call.Verb)}: {answer}");
        }

        gate.Dispose();
        await starts.AwaitRotationAsync();
    }

    private byte[] Rotate(byte[] sidecar) => SidecarEdits.Apply(sidecar, file =>
    {
        foreach (var (id, purpose, like) in new[] { (7, SidecarEdits.Storage, 1u), (8, SidecarEdits.Raft, 2u) })
        {
            file["keys"]?[$"{id}"] = FileEdits.CreateKeyEntry(step.State.FindKey(like), purpose);
            file["active"]?[purpose] = id;
        }
    });
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>
/// Interferes with a node's reads of its sidecar, through file leases. elastickv reads that file for each call and each
/// key change. A build that keeps it in memory is never held, and takes the step as usual.
/// </summary>
internal sealed class ReadTraps(StepContext step)
{
    private static readonly TimeSpan CallDeadline = TimeSpan.FromSeconds(1), Poll = TimeSpan.FromMilliseconds(5);

    private readonly KeyCalls _calls = new(step);
    private readonly List<HeldFile> _held = [];

    public Task TakeAsync(ClusterStep.TrapRead trap) => UseAsync(async (path, good) =>
    {
        var odd = trap.Trap switch { ReadTrap.Torn => [(byte)'{'], ReadTrap.Rotated => Rotate(good), _ => good };
        var gate = default(HeldFile);
        var taking = trap.Inner is ClusterStep.Restart start
            ? new NodeStarts(step).StartAsync(start, restored: () => gate = Hold(path, trap.Count == 1 ? odd : good))
            : CallAsync((KeyCall)trap.Inner);
        for (var read = 1; read <= trap.Count; read++)
        {
            while (gate?.IsWanted != true && !taking.IsCompleted)
                await Task.Delay(Poll, TimeProvider.System, step.Stop);
            if (taking.IsCompleted)
                break;

            // The waiting reader keeps the file that it has found, and the next one finds this.
            var (waited, next) = (gate!, Hold(path, read + 1 == trap.Count ? odd : good));
            gate = next;
            if (read == trap.Count)
                next.Dispose();
            if (read < trap.Count || trap.Trap != ReadTrap.Held)
                waited.Dispose();
        }

        await taking;
        _held.ForEach(file => file.Dispose());
        if (odd != good && File.Exists(path) && (await File.ReadAllBytesAsync(path, step.Stop)).SequenceEqual(odd))
            Hold(path, good);

        async Task CallAsync(KeyCall call)
        {
            var (first, _) = await _calls.PrepareAsync(call, step.Leader);
            var second = trap.Second is null ? null : (await _calls.PrepareAsync(trap.Second, step.Leader)).Send;

            // This traps the task that reads the sidecar every second, so that all later reads belong to the call.
            var parked = Hold(path, good);
            await Repeat.UntilAsync(
                _ => Task.FromResult(parked.IsWanted), Poll, step.Timeout, TimeProvider.System, step.Stop);
            gate = Hold(path, trap.Count == 1 ? odd : good);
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
    });

    /// <summary>Makes the follower lead, and sends it calls while its startup rotation waits for the sidecar.</summary>
    public Task LeadAsync(ImmutableArray<KeyCall> calls) => UseAsync(async (path, good) =>
    {
        var (node, starts, prepared) = (step.Subject, new NodeStarts(step), new List<KeyCalls.Prepared>());
        await starts.PromoteAsync();
        foreach (var call in calls)
            prepared.Add((await _calls.PrepareAsync(call, node)).Send);
        var (gate, written) = (Hold(path, good), File.GetLastWriteTimeUtc(path));
        await step.Leader.Raft.TransferLeadershipAsync(node.Id, node.Addresses.Raft, step.Timeout, step.Stop);
        await step.WaitAsync(async () =>
            (await node.FindStatusAsync(0, step.Timeout, step.Stop))?.State == RaftAdminState.Leader
            && (gate.IsWanted || File.GetLastWriteTimeUtc(path) != written)
                ? null
                : "the keys are not rotated on startup");
        if (File.GetLastWriteTimeUtc(path) != written)
            await starts.AwaitRotationAsync();
        foreach (var (call, send) in calls.Zip(prepared))
        {
            var answer = await KeyCalls.AnswerWithinAsync(send, CallDeadline);
            step.Outcome.Add(LifeOutcome.Answer, $"{KeyCall.Spell(call.Verb)}: {answer}");
        }

        gate.Dispose();
        await starts.AwaitRotationAsync();
    });

    private async Task UseAsync(Func<string, byte[], Task> use)
    {
        try
        {
            await use(
                step.Subject.LocalSidecar ?? throw new NotSupportedException("file leases"),
                SidecarFile.Of(step.State.Subject)?.ReadContent().ToArray()
                    ?? throw new NotSupportedException("a sidecar"));
        }
        finally
        {
            _held.ForEach(file => file.Dispose());
        }
    }

    private HeldFile Hold(string path, byte[] content)
    {
        var file = HeldFile.Install(path, content);
        _held.Add(file);
        return file;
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

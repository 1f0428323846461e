using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Executes the lifecycle test steps that act on a running cluster, such as admin calls.</summary>
internal sealed class LifeCalls(LifeContext step)
{
    /// <summary>
    /// The number of log entries between automatic snapshots, more than a lifecycle test normally writes.
    /// </summary>
    public const int SnapshotCount = 150;

    private const int OverlapMilliseconds = 250, MaxSnapshotPause = 2000;

    private uint _lastKey = Math.Max(2, step.State.Audit.LastKeyId);

    public async Task TakeAsync()
    {
        var (row, members) = (step.Life.Step, new LifeStarts(step));
        var answer = await LifeContext.AnswerAsync(row.Verb switch
        {
            "write" or "wait" => Task.CompletedTask,
            "stop-follower" => step.Subject.Node.KillAsync(step.Stop),
            "lead" => members.LeadAsync(),
            "join" => members.ReplaceAsync(row.Has("colliding") ? CollidingIds.Find(step.Leader.Id) : "n3"),
            "replace" => members.ReplaceAsync(null),
            "snapshot" => SnapshotAsync(),
            "rewrite" => RewriteAsync(),
            "stall" => OverlapAsync(row.Words[1], row.Words[3], row.Has("cancel")),
            _ => CallAsync(row.Verb),
        });
        step.Outcome.Add(LifeOutcome.Answer, answer);
        if (answer == LifeContext.NoAnswer)
            step.Outcome.Add(LifeOutcome.Stuck, "the call gets no answer");
    }

    private static async Task<string> DescribeAsync<T>(Task<T> call, Func<T, string>? describe = null)
    {
        var reply = await call;
        return describe?.Invoke(reply) ?? LifeOutcome.Accepted;
    }

    private async Task CallAsync(string verb)
    {
        var call = await PrepareAsync(verb, step.Timeout);
        step.Outcome.Add(LifeOutcome.Answer, await call(step.Leader.Encryption));
        Acknowledge(verb);
        if (verb is "bootstrap" or "rotate-storage" or "rotate-raft")
            step.State = step.State with { LastCall = call };
    }

    private void Acknowledge(string verb)
    {
        if (verb is not ("enable-storage" or "enable-raft"))
            return;
        var phase = verb == "enable-raft" ? Phase.Phase2 : Phase.Phase1;
        step.State = step.State with { Audit = step.State.Audit.Reach(phase) };
    }

    /// <summary>Returns a function that sends a key operation, with the same arguments each time.</summary>
    private async Task<Func<EncryptionAdmin, Task<string>>> PrepareAsync(string verb, TimeSpan timeout)
    {
        var (stop, isRaft) = (step.Stop, verb.EndsWith("raft", StringComparison.Ordinal));
        var sidecar = await step.Leader.ReadSidecarAsync(stop);
        var active = (isRaft ? sidecar?.ActiveRaft : sidecar?.ActiveStorage) ?? 0;
        var epoch = step.Life.Step.Has("epoch-0") ? 0u : sidecar?.Keys.GetValueOrDefault(active)?.LocalEpoch ?? 0u;
        var proposer = new WriterRegistryEntry { FullNodeId = step.Leader.FullId, LocalEpoch = epoch };
        switch (verb)
        {
            case "bootstrap":
                var ids = step.Life.Step.Has("other-ids") ? (Storage: 65537u, Raft: 300u) : (Storage: 1u, Raft: 2u);
                var (storage, raft) = (step.Cluster.CreateKey(ids.Storage), step.Cluster.CreateKey(ids.Raft));
                var writers = step.Nodes.Select(node => new WriterRegistryEntry { FullNodeId = node.FullId }).ToList();
                return admin => DescribeAsync(admin.BootstrapAsync(storage, raft, writers, timeout, stop));
            case "enable-storage":
                return admin => DescribeAsync(
                    admin.EnableStorageEnvelopeAsync(proposer, timeout, stop),
                    reply => $"{reply.CapabilitySummary.Count} members, already active: {reply.WasAlreadyActive}");
            case "enable-raft":
                return admin => DescribeAsync(
                    admin.EnableRaftEnvelopeAsync(proposer, timeout, stop),
                    reply => $"{reply.CapabilitySummary.Count} members, already active: {reply.WasAlreadyActive}");
            case "rotate-storage" or "rotate-raft":
                var purpose = isRaft ? RotateDEKRequest.Types.Purpose.Raft : RotateDEKRequest.Types.Purpose.Storage;
                var kek = step.Life.Has("rewrap") ? step.Cluster.NextKek : step.Cluster.Kek;
                var key = DataKey.Create(++_lastKey, kek.Span);
                return admin => DescribeAsync(admin.RotateAsync(purpose, key, proposer, timeout, stop));
            case "retire-storage" or "retire-raft":
                var oldest = sidecar?.Keys.FirstOrDefault(one => one.Value.Purpose == KeyPurpose.Raft == isRaft).Key;
                return admin => DescribeAsync(admin.RetireAsync(oldest ?? 0, timeout, stop));
            case "register":
                var writer = new WriterRegistryEntry { FullNodeId = FullNodeId.Of("n5"), LocalEpoch = 1 };
                return admin => DescribeAsync(admin.RegisterWriterAsync(active, writer, timeout, stop));
            case "rewrap":
                return admin => DescribeAsync(admin.RewrapAsync(timeout, stop), reply => $"{reply.Rewrapped} keys");
            default:
                return step.State.LastCall ?? (_ => Task.FromResult("there was no call to repeat"));
        }
    }

    /// <summary>
    /// Overlaps two admin calls by pausing a follower so that the first call blocks. The follower is first promoted to
    /// voter, unless that call is a cutover, which also waits for learners.
    /// </summary>
    private async Task OverlapAsync(string first, string second, bool cancels)
    {
        if (first is not ("enable-storage" or "enable-raft"))
            await new LifeStarts(step).PromoteAsync();
        var stalled = await PrepareAsync(first, step.Timeout);
        var other =
            await PrepareAsync(second, cancels ? TimeSpan.FromMilliseconds(OverlapMilliseconds / 2) : step.Timeout);
        await step.Subject.Node.PauseAsync(step.Stop);
        var firstAnswer = LifeContext.AnswerAsync(stalled(step.Leader.Encryption));
        await step.SleepAsync(OverlapMilliseconds);
        var secondAnswer = LifeContext.AnswerAsync(other(step.Leader.Encryption));
        await step.SleepAsync(OverlapMilliseconds);
        var order = secondAnswer.IsCompleted ? "at once" : "after the first";
        await step.Subject.Node.ResumeAsync(step.Stop);
        var answers = await Task.WhenAll(firstAnswer, secondAnswer);
        step.Outcome.Add(LifeOutcome.Answer, $"first call: {answers[0]}");
        step.Outcome.Add(LifeOutcome.Answer, cancels ? [] : [$"second call, {order}: {answers[1]}"]);
        if (answers[0] == LifeContext.NoAnswer)
            step.Outcome.Add(LifeOutcome.Stuck, "the first call gets no answer");
        foreach (var (_, verb) in answers.Zip([first, second]).Where(one => one.First == LifeOutcome.Accepted))
            Acknowledge(verb);
    }

    /// <summary>
    /// Forces log compaction with a no-op membership change, which suffices on elastickv. On other builds, writes until
    /// a snapshot is due.
    /// </summary>
    private async Task SnapshotAsync()
    {
        var leader = step.Leader;
        var before = (await leader.Raft.StatusAsync(step.Timeout, step.Stop)).LastLogIndex;
        var change = leader.Raft.AddVoterAsync(leader.Id, leader.Addresses.Raft, step.Timeout, step.Stop);
        var isLogged = await LifeContext.AnswerAsync(change) == LifeOutcome.Accepted && (await change).Index > before;
        for (var pause = 5; isLogged && pause < MaxSnapshotPause && !await HasSnapshotAsync(leader); pause *= 2)
            await step.SleepAsync(pause);
        if (!await HasSnapshotAsync(leader))
        {
            var filler = RespCommand.Of("SET", ShardLayout.ProbeKey(1), "1");
            await leader.SendAsync([.. Enumerable.Repeat(filler, SnapshotCount)], 3 * step.Timeout, step.Stop);
        }

        foreach (var node in step.Nodes.Where(node => node.IsRunning))
            await step.WaitAsync(async () => await HasSnapshotAsync(node) ? null : $"{node.Id} takes no snapshot");

        async Task<bool> HasSnapshotAsync(LifeNode node) =>
            await DataFile.FindSnapshotIndexAsync(node.Node, step.Stop) > before;
    }

    private Task RewriteAsync() => step.WaitAsync(async () =>
    {
        var reply = await step.Subject.Encryption.RewriteAsync(step.Timeout, step.Stop);
        step.Outcome.Add(LifeOutcome.Answer, reply.Error is "" ? [] : [ErrorSignature.Of(reply.Error)]);
        return reply.Finished || reply.Error is not "" ? null : "the rewrite does not finish";
    });
}

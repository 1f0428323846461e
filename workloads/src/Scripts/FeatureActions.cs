using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Takes the steps of a life that rewrite values, prepare a retirement or spend the write budget.</summary>
internal sealed class FeatureActions(StepContext step)
{
    public const string Endless = "the rewrite does not finish";

    /// <summary>A node may keep this many snapshots, and each may need the old key.</summary>
    private const int KeptSnapshots = 3;

    /// <summary>Rows per second. At the second rate, a filled store takes two seconds.</summary>
    private const uint SlowRate = 100, InterruptedRate = 1000;

    public Task RewriteAsync(ScriptedNode node) => step.WaitAsync(async () =>
        Accept(node, await step.Scripted.Operations(node).RewriteAsync(rate: 0, step.Timeout, step.Stop))
            ? null
            : Endless);

    /// <summary>
    /// Finds the middle on the disk, since a call may return only at its end. A rewrite that is over at once has none.
    /// </summary>
    /// <param name="meanwhile">Null for a kill.</param>
    public async Task InterruptRewriteAsync(ClusterStep? meanwhile)
    {
        var (node, image) = (step.Subject, step.State.Subject);
        var before = CountOld(image);
        var call = step.Scripted.Operations(node).RewriteAsync(InterruptedRate, step.Timeout, step.Stop);
        var answer = StepContext.AnswerAsync(call);
        await step.WaitAsync(async () =>
        {
            var isOver = answer.IsCompleted
                && !(call.IsCompletedSuccessfully && await call is { Finished: false, Error: "" });
            image = await DiskCopies.CopyAsync(node.Node, image, step.Stop);
            return isOver || CountOld(image) < before ? null : "the rewrite does not begin";
        });
        if (meanwhile is null)
        {
            // The copy is what a kill at that moment would have left.
            await node.ResetAsync(step.Stop);
            await answer;
            await node.StartAsync(image, step.State.Flags, precedesLeader: false, step.Stop);
        }
        else
            await new StepInterpreter(step).TakeAsync(meanwhile);
        await step.SettleAsync(awaitsRegistration: true);

        // Another call could make up for one that has claimed its end too early. A rotation needs another.
        var claims = meanwhile is not (null or KeyCall { Verb: KeyVerb.RotateStorage });
        if (!(await answer == LifeOutcome.Accepted && claims && Accept(node, await call)))
            await RewriteAsync(node);

        int CountOld(DiskImage copy)
        {
            var disk = step.State.Audit.Add([copy]).Disk;
            var active = $"key {disk.Sidecar?.ActiveStorage},";
            return disk.Rows.Count(row => !row.Seal.StartsWith(active, StringComparison.Ordinal));
        }
    }

    public Task OverwriteAsync(int size)
    {
        var value = Enumerable.Range(0, (size / SHA256.HashSizeInBytes) + 1)
            .SelectMany(at => SHA256.HashData(Encoding.ASCII.GetBytes($"{step.Life.Depth} {at}")));
        var request = new RawPutRequest
        {
            Key = ByteString.CopyFromUtf8("overwritten"),
            Value = ByteString.CopyFrom(value.Take(size).ToArray()),
        };
        return step.Leader.Ports[0].CallAsync("/RawKV/RawPut", request, RawPutResponse.Parser, step.Timeout, step.Stop);
    }

    /// <summary>Waits for the first rewritten row, unless the build does not count them.</summary>
    public async Task BeginRewriteAsync()
    {
        const int Tries = 10, PauseMilliseconds = 50;
        for (var tried = 0; tried < Tries; tried++)
        {
            var reply = await step.Scripted.Operations(step.Subject).RewriteAsync(SlowRate, step.Timeout, step.Stop);
            if (reply.Finished || reply.Rewritten > 0)
                return;
            await step.SleepAsync(PauseMilliseconds);
        }
    }

    public async Task ResumeRewriteAsync(ClusterStep first)
    {
        await new StepInterpreter(step).TakeAsync(first);
        await step.SettleAsync(awaitsRegistration: true);
        if (step.CanServe)
            step.Outcome.Add(LifeOutcome.Answer, await StepContext.AnswerAsync(RewriteAsync(step.Subject)));
    }

    /// <summary>Rewrites on every node if need be, and then retries the retirement after each new snapshot.</summary>
    /// <exception cref="GrpcException">It is still refused.</exception>
    public async Task RetireAsync(KeyCall call)
    {
        foreach (var node in step.Nodes.Where(node => node.IsRunning && !call.IsOfRaft))
            await RewriteAsync(node);
        for (var snapshots = 1; ; snapshots++)
        {
            await new StepInterpreter(step).TakeAsync(new ClusterStep.Snapshot());
            await step.SettleAsync(awaitsRegistration: false);
            try
            {
                await new KeyCalls(step).SendAsync(call);
                return;
            }
            catch (GrpcException refusal) when (refusal.Status == GrpcStatus.FailedPrecondition
                && snapshots <= KeptSnapshots && step.Outcome[LifeOutcome.Stuck].Count == 0)
            {
                // A node removes old snapshots and log entries only a moment after it has taken a new one.
                await step.SleepAsync(100 * snapshots);
            }
        }
    }

    /// <summary>
    /// Writes until the leader refuses. Each write takes at least one nonce, so more than 90 % of the budget must not
    /// be acknowledged, unless the node rotates a key by itself.
    /// </summary>
    public async Task SpendAsync()
    {
        const int Budget = FeatureStep.Spend.Budget, Allowed = Budget * 9 / 10;
        var (keys, written) = (await ReadKeysAsync(), 0);
        for (; written <= Budget; written++)
        {
            var replies = await step.Leader.SendAsync([RespCommand.Of("SET", "spent", "1")], step.Timeout, step.Stop);
            if (replies is [{ IsOk: true }])
                continue;
            if (replies is [])
                throw new GrpcException(GrpcStatus.DeadlineExceeded, "a write gets no answer");

            // Timers take nonces too, so the exact number varies.
            step.Outcome.Add(LifeOutcome.Report, $"spend: {(written < Budget / 2 ? "early" : "late")}, "
                + ErrorSignature.Of(replies[0].Text ?? ""));
            break;
        }

        var isBudgeted = step.Life.LastStart.Step.Has("budgeted")
            && step.Life.Phase is not (LifePhase.Clear or LifePhase.Bootstrapped);
        if (!isBudgeted || written <= Allowed || await ReadKeysAsync() != keys)
            return;
        step.Outcome.Add(LifeOutcome.Violations, LifeViolations.BudgetExceeded);
        step.Outcome.Evidence.AddFailure("spend", $"{written} writes were acknowledged under a budget of {Budget}");

        async Task<(uint, uint)?> ReadKeysAsync() =>
            await step.Leader.ReadSidecarAsync(step.Stop) is { } own ? (own.ActiveStorage, own.ActiveRaft) : null;
    }

    /// <summary>Notes what a reply to a rewrite claims, and returns whether the rewrite is over.</summary>
    private bool Accept(ScriptedNode node, RewriteValuesResponse reply)
    {
        if (reply.Error is not "")
            step.Outcome.Add(LifeOutcome.Answer, ErrorSignature.Of(reply.Error));
        else if (reply.Finished)
            step.Rewritten.Add(node);
        return reply.Finished || reply.Error is not "";
    }
}

using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Takes the steps of a life that visit every node: to restart it, or to let it lead.</summary>
internal sealed class Rounds(StepContext step)
{
    private const int EndedBySigterm = 143;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly Voters _voters = new(step);

    /// <summary>The followers come first, so that n1 leads in the end.</summary>
    private IEnumerable<ScriptedNode> InTurn =>
        step.Nodes.Reverse().TakeWhile(_ => step.CanServe && !step.IsStalled);

    public async Task RecoverAsync(ClusterStep start)
    {
        await new StepInterpreter(step).TakeAsync(start);
        if (step.Life.HasVoters)
        {
            await LeadEachAsync();
            return;
        }

        // The observer reads from the subject, or searches its store.
        await step.SettleAsync(awaitsRegistration: true);
        if (step.CanServe && !step.IsStalled && step.Leader != step.Subject)
            await new LifeClient(step).ReadAsync(step.Leader);
    }

    /// <summary>A follower forwards its reads, so only a leader shows that it can decrypt its own store.</summary>
    /// <param name="rotates">Whether each node may have a startup rotation to make.</param>
    public async Task LeadEachAsync(bool rotates = false)
    {
        await _voters.LeadAsync(wanted: null);
        await step.SettleAsync(awaitsRegistration: true);
        foreach (var node in InTurn)
        {
            await ServeAsync(node, rotates ? await FindRaftKeyAsync(node) : null);
            if (!step.CanServe || step.IsStalled)
                return;
            await new LifeClient(step).WriteAsync($"-{node.Id}");
            await new LifeClient(step).ReadAsync(node);
        }
    }

    public async Task TerminateAsync(LawfulStep.Terminate terminate)
    {
        await new Compactions(step).PostponeAsync();
        if (!terminate.IsRolling)
        {
            await Task.WhenAll(step.Nodes.Select(StopAsync));
            await _voters.RestartAsync(step.Nodes, terminate.Rotates);
        }

        foreach (var node in terminate.IsRolling ? InTurn : [])
            await RestartAsync(node);

        // The flag stays on for later restarts, so a leader that has it is stopped too.
        if (terminate is { IsRolling: true, Rotates: true } && step.CanServe && !step.IsStalled)
            await RestartAsync(step.Leader);

        // A node rotates when it first leads, which must not happen by chance in a later step.
        await (terminate.Rotates ? LeadEachAsync(rotates: true) : ServeAsync(step.Nodes[0]));

        async Task RestartAsync(ScriptedNode node)
        {
            await StopAsync(node);
            await _voters.RestartAsync([node], terminate.Rotates);
            await step.SettleAsync(awaitsRegistration: true);
        }
    }

    /// <summary>Makes a node the leader, and waits until it takes writes and every node has registered.</summary>
    /// <param name="oldRaftKey">The key that its startup rotation may replace; null if it makes none.</param>
    public async Task ServeAsync(ScriptedNode node, uint? oldRaftKey = null)
    {
        await _voters.LeadAsync(node);
        await Repeat.UntilAsync(
            async _ => oldRaftKey is null or 0 || !step.CanServe || await FindRaftKeyAsync(node) != oldRaftKey,
            Poll, StepContext.TimerPeriod, TimeProvider.System, step.Stop);
        await step.SettleAsync(awaitsRegistration: false);
        await new LifeClient(step).AwaitWritesAsync(node);
        await step.SettleAsync(awaitsRegistration: true);
    }

    public async Task<uint> FindRaftKeyAsync(ScriptedNode node) =>
        (await node.ReadSidecarAsync(step.Stop))?.ActiveRaft ?? 0;

    private async Task StopAsync(ScriptedNode node)
    {
        var began = TimeProvider.System.GetTimestamp();
        await node.Node.StopAsync(GracefulStop.Grace, step.Stop);
        lock (step.Outcome)
        {
            if (TimeProvider.System.GetElapsedTime(began) >= GracefulStop.Grace)
                step.Outcome.Add(LifeOutcome.Stuck, "a node does not exit after SIGTERM");
            else if (node.Node.LastExit is { ExitCode: not (0 or EndedBySigterm) } exit
                && ExitWatcher.ReadError(exit) is { IsCrash: true } error)
                step.Outcome.Add(LifeOutcome.Violations, $"{LifeViolations.Stops}: after SIGTERM, {error.Signature}");
        }
    }
}

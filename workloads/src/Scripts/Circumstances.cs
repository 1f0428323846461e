using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Clusters.Links;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Takes a step while the key service fails, or while the follower is down or behind.</summary>
/// <remarks>
/// A node may refuse or put off a key change meanwhile. Afterwards it is sent anew if it was not made, as an operator
/// would, and must then succeed.
/// </remarks>
internal sealed class Circumstances(StepContext step, KeyCalls calls)
{
    /// <summary>The milliseconds in which a slow key service answers a leader's checks of a bootstrap.</summary>
    private const int SlowCall = 5000;

    private static readonly TimeSpan Period = StepContext.TimerPeriod, Poll = TimeSpan.FromMilliseconds(100);

    /// <summary>The delay of each request to a slow key service.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(1.2);

    private readonly Voters _voters = new(step);
    private readonly Rounds _rounds = new(step);
    private readonly Compactions _compactions = new(step);

    private IKeyServiceGate Service => step.Cluster.KeyService ?? throw new NotSupportedException("a key service");

    public async Task RenewKekAsync() => await Service.RotateKeyAsync();

    /// <summary>A node whose key service fails may exit. It is started once more, and must then serve.</summary>
    public async Task TakeAsync(LawfulStep.Outage outage)
    {
        var (service, follower, oldKey) = (Service, step.Subject, default(uint?));
        await _compactions.PostponeAsync();
        if (outage.Inner is ClusterStep.RestartFollower { Rotates: true })
        {
            await _voters.RestartAsync([follower], rotates: true);
            await step.SettleAsync(awaitsRegistration: true);
            oldKey = await _rounds.FindRaftKeyAsync(follower);
        }

        var change = outage.Inner is KeyCall call ? await calls.PrepareChangeAsync(call) : null;
        (service.Delay, service.State) = (Delay, outage.State);
        var begun = change is not null ? TryAsync(change)
            : oldKey is not null ? _voters.TransferAsync(step.Leader, follower)
            : _voters.RestartAsync([follower]);
        try
        {
            await EndureAsync(outage, begun);
        }
        finally
        {
            service.State = KeyServiceState.Up;
        }

        await begun;
        var mayExit = outage.State == KeyServiceState.Slow ? [] : step.Nodes.ToList();
        do
        {
            var exited = mayExit.FindAll(HasGivenUp);
            mayExit.RemoveAll(exited.Contains);
            await _voters.RestartAsync(exited);
            await _voters.LeadAsync(wanted: null);
            if (oldKey is not null)
                await _rounds.ServeAsync(follower, oldKey);
            await _rounds.ServeAsync(step.Nodes[0]);
        }
        while (mayExit.Exists(HasGivenUp));

        await calls.FinishAsync(change);

        static bool HasGivenUp(ScriptedNode node) =>
            node.HasFailed && !(node.Exit is { } exit && ExitWatcher.ReadError(exit).IsCrash);
    }

    public async Task TakeAsync(LawfulStep.Absent absent)
    {
        await _compactions.PostponeAsync();
        var change = absent.Inner is KeyCall call ? await calls.PrepareChangeAsync(call) : null;

        // The leader asks every member before a bootstrap or a cutover, so the follower only misses their entries.
        var isAsked = change is { Call.Verb: KeyVerb.Bootstrap } or { Call.IsCutover: true };
        using (isAsked ? HoldAppends(group: 1) : null)
        {
            if (!isAsked)
                await step.Subject.Node.KillAsync(step.Stop);
            await (change is null
                ? StepContext.AnswerAsync(new StepInterpreter(step).TakeAsync(absent.Inner))
                : TryAsync(change));
            await step.Subject.Node.KillAsync(step.Stop);
        }

        await new LifeClient(step).TryWriteAsync();
        if (absent.Compacts)
            await _compactions.CompactAsync(group: 1);
        if (!step.CanServe)
            return;
        await _voters.RestartAsync([step.Subject]);
        await _rounds.ServeAsync(step.Nodes[0]);
        await calls.FinishAsync(change);
    }

    public async Task TakeAsync(LawfulStep.Lag lag)
    {
        await _compactions.PostponeAsync();
        var (change, other) = (await calls.PrepareChangeAsync((KeyCall)lag.Inner), 3 - lag.Group);
        using (HoldAppends(lag.Group))
        {
            await TryAsync(change);
            if (lag.Compacts)
                await step.Subject.Node.KillAsync(step.Stop);
            await new LifeClient(step).TryWriteAsync();
            if (lag.Compacts)
            {
                await _compactions.CompactAsync(other);
                await _voters.RestartAsync([step.Subject]);
            }

            // A correct node may make the other group wait for the keys.
            var goal = (await step.Leader.FindStatusAsync(other - 1, step.Timeout, step.Stop))?.LastLogIndex;
            await UntilAsync(
                async () => !step.CanServe
                    || (await step.Subject.FindStatusAsync(other - 1, Period, step.Stop))?.AppliedIndex >= goal,
                lag.Compacts ? 2 * Period : Period);
        }

        await _rounds.ServeAsync(step.Nodes[0]);
        await calls.FinishAsync(change);
    }

    /// <summary>Waits until a node has asked the key service, and until it has given up or clearly persists.</summary>
    private async Task EndureAsync(LawfulStep.Outage outage, Task begun)
    {
        // A cutover needs no new key, so a node need not ask.
        var needsKey = outage.Inner is not KeyCall { IsCutover: true };
        if (!await UntilAsync(
            () => Task.FromResult(Service.Affected > 0 || (!needsKey && begun.IsCompleted)), step.Timeout))
            step.Miss("no node asked the key service");
        await new LifeClient(step).TryWriteAsync();
        if (Service.Affected == 0)
            return;

        // A leader may ask the service before it proposes, so an outage must outlast the call. A slow service would
        // hold up a rotation for each old key, so it lasts only until the nodes have begun to apply the change.
        var awaitsCall = outage.Inner is KeyCall;
        if (awaitsCall)
            await (outage.State == KeyServiceState.Slow ? Task.WhenAny(begun, step.SleepAsync(SlowCall)) : begun);

        // Vault's client retries a lost connection for up to 4.5 s.
        var affected = outage.Inner is ClusterStep.RestartFollower { Rotates: false } ? [step.Subject] : step.Nodes;
        await UntilAsync(
            async () =>
            {
                if (begun.IsCompleted)
                    await Task.WhenAll(affected.Select(node => node.FindStatusAsync(0, Period, step.Stop)));
                return begun.IsCompleted && affected.All(node => node.HasFailed);
            },
            (outage.State == KeyServiceState.Down && !awaitsCall ? 3.5 : 1) * Period);
    }

    /// <summary>An accepted cutover binds the writes that follow, on the follower too.</summary>
    private async Task TryAsync(KeyCalls.Change change)
    {
        if (await calls.TryAsync(change))
            calls.Acknowledge(change.Call);
    }

    private Task<bool> UntilAsync(Func<Task<bool>> isOver, TimeSpan limit) =>
        Repeat.UntilAsync(_ => isOver(), Poll, limit, TimeProvider.System, step.Stop);

    private MessageHold HoldAppends(int group)
    {
        var hold = new MessageHold(message => message is PeerMessage.Append);
        _voters.Apply(hold, [step.Subject.Node.GroupAdmins[group - 1]]);
        return hold;
    }
}

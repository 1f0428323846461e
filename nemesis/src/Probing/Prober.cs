using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>Sends the probes of one fault, and records their answers.</summary>
internal sealed record Prober(FaultScene Scene, string Fault, INode Target, CancellationToken Stop)
{
    private static readonly string[] InconclusiveErrors = ["leader", "engine is stopped"];

    public static Witness Witness { get; } = Witness.Of(WitnessMoment.Injected, trace =>
        trace.Events.Count(
            entry => entry.Name == trace.Fault.Name && ProbeChecker.AppliesTo([entry])) is > 0 and var count
            ? Observation.Seen($"probes: {count}")
            : Observation.Missing("no probe was sent"));

    /// <summary>The Raft group to probe, numbered from 1.</summary>
    public int Group { get; private init; } = 1;

    /// <summary>
    /// The timeout of a probe, well above the 5 s that a leader waits for its members before a cutover.
    /// </summary>
    public TimeSpan Timeout => Scene.Profile.ScaleTimeout(TimeSpan.FromSeconds(15));

    /// <summary>
    /// Maps a gRPC outcome to a probe result. A call that halts the leader counts as accepted; timeouts and leadership
    /// errors are inconclusive.
    /// </summary>
    public static ProbeAnswered Classify(GrpcException? error) => error switch
    {
        null => new(ProbeResult.Accepted, "OK"),
        { Status: GrpcStatus.Unimplemented } => new(ProbeResult.Unsupported, error.Message),
        { Status: GrpcStatus.Unavailable } when error.Message.Contains("halt", StringComparison.Ordinal) =>
            new(ProbeResult.Accepted, error.Message),
        _ when error.Message.Contains(ErrorTexts.TransferRejected, StringComparison.Ordinal) =>
            new(ProbeResult.Refused, error.Message),
        _ when Refusal.IsUnanswered(error)
            || InconclusiveErrors.Any(word => error.Message.Contains(word, StringComparison.OrdinalIgnoreCase)) =>
            new(ProbeResult.Inconclusive, error.Message),
        _ => new(ProbeResult.Refused, error.Message),
    };

    /// <summary>
    /// Runs a probe, and records the fault as not exercised if a gRPC error or timeout interrupts it.
    /// </summary>
    public async Task<string?> RunAsync(Func<Prober, Task> probe)
    {
        try
        {
            await probe(this);
        }
        catch (Exception error) when (error is GrpcException or TimeoutException)
        {
            Scene.Keeper.NothingToTamper(Target, Fault, error.Message);
        }

        return null;
    }

    public Prober ForGroup(int group) =>
        this with { Group = group, Scene = Scene with { Control = Scene.Control.ForGroup(group) } };

    public async Task WithoutClientsAsync(Func<Task> work)
    {
        ImmutableArray<string> nodes = [.. Scene.Cluster.Nodes.Select(node => node.Id)];
        Scene.Clients.Hold(nodes);
        try
        {
            await work();
        }
        finally
        {
            Scene.Clients.Release(nodes);
        }
    }

    public void Record(INode node, EventData answer) => Scene.Evidence.Observed(Fault, node, answer);

    public void Record(INode node, Probe probe, ProbeAnswered answer) =>
        Record(node, answer with { Probe = probe.Name });

    public void RecordUnsupported(Probe probe, string why) => Record(Target, probe, new(ProbeResult.Unsupported, why));

    /// <summary>
    /// Checks whether the leader refused a member because nothing answered at its address. If so, records that the
    /// build rules the probe out.
    /// </summary>
    public bool IsRuledOut(Probe probe, Member absent, ProbeAnswered added)
    {
        var isRuledOut =
            added.Result == ProbeResult.Refused && added.Answer.Contains(absent.Address, StringComparison.Ordinal);
        if (isRuledOut)
            RecordUnsupported(probe, $"the build rules out {probe.Name}: it adds only a member that answers");
        return isRuledOut;
    }

    /// <summary>
    /// Sends a call to the leader, retrying while the result is inconclusive, and records the result.
    /// </summary>
    public async Task<ProbeResult> CallAsync(Probe probe, Func<INode, Task> send)
    {
        var leader = Target;
        var answer = await RepeatAsync(
            async () => await SendAsync(send, leader = await FindLeaderAsync()),
            answer => answer.Result != ProbeResult.Inconclusive);
        Record(leader, probe, answer);
        return answer.Result;
    }

    public async Task<ProbeAnswered> SendAsync(Func<INode, Task> send, INode node) =>
        Classify(await Refusal.OfAsync(_ => send(node), Stop));

    /// <summary>
    /// Sends a node the admin call for an encryption rollout step, using the same keys as the run's real rollout.
    /// </summary>
    public async Task SendStepAsync(string action, INode node) =>
        await (await Scene.Rollout.PrepareAsync(action, node, Timeout, Stop)).Send(node, Timeout, Stop);

    public Task<T> RepeatAsync<T>(Func<Task<T>> ask, Func<T, bool> willDo) =>
        Repeat.UntilAsync(_ => ask(), willDo, TimeSpan.FromMilliseconds(100), Timeout, Scene.Time, Stop);

    public async Task<INode> FindLeaderAsync() =>
        await Scene.Control.FindLeaderAsync(Timeout, Stop) ?? throw new TimeoutException("there was no leader");

    /// <summary>Wipes the target, adds it as a learner and lets it catch up.</summary>
    public async Task MakeLearnerAsync()
    {
        var isLearner = await Scene.Keeper.ReplaceAsync(Target, asLearner: true, Timeout * 2, Stop);
        Scene.Sidecars.Forget(Target);
        if (!isLearner)
            throw new TimeoutException($"{Target.Id} did not become a learner");
        await CatchUpAsync();
    }

    /// <summary>Waits until these nodes, or all, have applied what the leader has committed now.</summary>
    public async Task CatchUpAsync(IEnumerable<INode>? nodes = null)
    {
        var goal = (await Scene.Control.GetPositionAsync(await FindLeaderAsync(), Timeout, Stop)).Committed;
        foreach (var node in nodes ?? Scene.Cluster.Nodes)
        {
            if (!await Scene.WaitForPositionAsync(node, now => now.Applied >= goal, Timeout.TotalSeconds, Stop))
                throw new TimeoutException($"{node.Id} did not catch up");
        }
    }

    /// <summary>
    /// Runs a request with the target as leader, retrying if it lost leadership, since a follower would forward the
    /// request.
    /// </summary>
    public async Task<T> AsLeaderAsync<T>(Func<Task<T>> ask)
        where T : class
    {
        return await RepeatAsync(TryAsync, answer => answer is not null)
            ?? throw new TimeoutException($"{Target.Id} did not become the leader, or did not stay it");

        async Task<T?> TryAsync()
        {
            if (!await Leadership.MakeLeaderAsync(Scene, Target, Stop)
                || await Scene.ReadPositionAsync(Target, Stop) is not { Leads: true } before)
            {
                return null;
            }

            var answer = await ask();
            return await Scene.ReadPositionAsync(Target, Stop) is { Leads: true } after && after.Term == before.Term
                ? answer
                : null;
        }
    }
}

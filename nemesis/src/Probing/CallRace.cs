using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Nemesis.Admin;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>Sends admin calls at the same moment. Their replies count only if one node led throughout.</summary>
internal sealed class CallRace(Prober prober, INode leader)
{
    private readonly List<Func<Task<(INode Node, EventData Reply)>>> _calls = [];

    /// <summary>Adds a call to the race. The node may refuse it because of the concurrent calls.</summary>
    public void Add(INode node, Probe probe, Func<Task<EventData>> send) => _calls.Add(async () =>
    {
        try
        {
            return (node, await send());
        }
        catch (GrpcException error)
        {
            var result = Refusal.IsUnanswered(error) ? ProbeResult.Inconclusive : ProbeResult.Refused;
            return (node, new ProbeAnswered(result, error.Message) { Probe = probe.Name });
        }
    });

    /// <summary>Adds a state-changing call to the race. Only the leader may accept it.</summary>
    public void AddChange(INode node, Probe probe, Func<Task<EventData>> send)
    {
        if (node == leader)
        {
            Add(node, probe, send);
            return;
        }

        Add(node, OperatorProbes.AtFollower, async () =>
            new ProbeAnswered(ProbeResult.Accepted, (await send()).Describe()!)
            {
                Probe = OperatorProbes.AtFollower.Name,
            });
    }

    /// <summary>Sends all calls concurrently, then records and returns the replies.</summary>
    /// <exception cref="TimeoutException">The leader changed.</exception>
    public async Task<List<EventData>> RunAsync()
    {
        var before = await ReadPositionAsync();
        await prober.CatchUpAsync();
        var replies = await Task.WhenAll(_calls.Select(send => send()));
        var after = await ReadPositionAsync();
        if (!before.Leads || !after.Leads || before.Term != after.Term)
            throw new TimeoutException("the leader changed during the calls");

        await prober.CatchUpAsync();
        var until = (await ReadPositionAsync()).Logged;
        foreach (var (node, reply) in replies)
        {
            prober.Record(
                node, reply is KeysReported keys ? keys with { From = before.Committed, Until = until } : reply);
        }

        prober.Record(leader, new CallsRaced(before.Committed, until));
        return [.. replies.Select(one => one.Reply)];
    }

    private Task<LogPosition> ReadPositionAsync() =>
        prober.Scene.Control.GetPositionAsync(leader, prober.Timeout, prober.Stop);
}

using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Sends the next rollout step to all nodes at once, racing with repeated cutovers and key queries on every admin port.
/// </summary>
internal sealed record KeyChangeRace : ProbeFault
{
    private const int ReadsPerPort = 4;

    internal override FaultDescription Description => new()
    {
        Name = "key-change-race",
        Group = FaultGroup.Admin,
        Summary = "Sends the next rollout step to all nodes at once, through the ports of all Raft groups, beside "
            + "repeated cutovers and reads of the keys. Followers must refuse it, and every other reply must agree "
            + "with the log.",
        Traits = FaultTraits.OnlyByName | FaultTraits.MayTakeStep | FaultTraits.NeedsEncryption,
        Proof = FaultProof.None,
    };

    [JsonRequired]
    public string Action { get; init => field = Variant.Check(value, RolloutAction.InOrder[1..]); } =
        RolloutAction.Bootstrap;

    public override Episode PlanEpisode(Chance chance) =>
        base.PlanEpisode(chance) with { Behind = RolloutAction.ConfirmCapability };

    protected override async Task ProbeAsync(Prober prober)
    {
        var leader = await prober.FindLeaderAsync();
        var change = await KeyChange.PrepareNextAsync(prober, Action, leader);
        var repeats = await ListRepeatsAsync(prober, leader);
        var race = new CallRace(prober, leader);

        // The leader gets the step once, and each step through another port.
        var chosen = leader.GroupAdmins[RolloutAction.InOrder.IndexOf(Action) % leader.GroupAdmins.Count];
        foreach (var node in prober.Scene.Cluster.Nodes)
        {
            foreach (var port in node.GroupAdmins)
            {
                var admin = new EncryptionAdmin(port);
                foreach (var call in node != leader || port.Equals(chosen) ? repeats.Prepend(change) : repeats)
                {
                    race.AddChange(node, OperatorProbes.KeyChange, async () => new KeyChangeAcknowledged(
                        OperatorProbes.KeyChange.Name, call.Kind, call.Key, await call.SendAsync(admin)));
                }

                // Before the bootstrap, there is no state to read.
                for (var read = 0; read < ReadsPerPort && Action != RolloutAction.Bootstrap; read++)
                {
                    var caller = node == leader ? prober.Scene.Cluster.Nodes.ElementAtOrDefault(read - 1) : null;
                    race.Add(node, OperatorProbes.Keys, () => ReadAsync(prober, admin, caller));
                }
            }
        }

        await race.RunAsync();
    }

    /// <param name="caller">The node for which a resync is asked; null to read the state.</param>
    private static async Task<EventData> ReadAsync(Prober prober, EncryptionAdmin admin, INode? caller)
    {
        if (caller is null)
            return (await admin.GetSidecarStateAsync(prober.Timeout, prober.Stop)).Describe(OperatorProbes.Keys);
        var writer = FullNodeId.Of(caller.Id);
        var reply = await admin.ResyncSidecarAsync(writer, prober.Timeout, prober.Stop);
        return reply.Describe(OperatorProbes.Keys, writer);
    }

    /// <summary>
    /// Returns the completed cutover call to resend during a rotation. The node must answer the repeat with the
    /// original result.
    /// </summary>
    private async Task<KeyChange[]> ListRepeatsAsync(Prober prober, INode leader) => Action switch
    {
        RolloutAction.RotateStorage =>
            [await KeyChange.PrepareAsync(prober, RolloutAction.EnableStorageEnvelope, leader)],
        RolloutAction.RotateRaft => [await KeyChange.PrepareAsync(prober, RolloutAction.EnableRaftEnvelope, leader)],
        _ => [],
    };
}

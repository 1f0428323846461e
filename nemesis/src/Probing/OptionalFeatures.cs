using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>Tests compression and the per-key write budget, if the build supports them.</summary>
internal sealed record OptionalFeatures : ProbeFault
{
    private const int Budget = 300;

    internal override FaultDescription Description => new()
    {
        Name = "optional-features",
        Group = FaultGroup.Keys,
        Summary = "Where the build has them, restarts a node with compression and a small write budget, and makes it "
            + "the leader. A compressible value must read back, and writes must be refused before the budget is spent.",
        Traits = FaultTraits.Restarts | FaultTraits.TransfersLeadership | FaultTraits.OnlyByName,
        After = RolloutAction.EnableStorageEnvelope,
        Proof = new("compressed-value-cut"),
    };

    protected override Task ProbeAsync(Prober prober) => prober.WithoutClientsAsync(async () =>
    {
        var (scene, _, target, stop) = prober;
        string[] wanted = [Flags.Compress, $"{Flags.WriteBudget}={Budget}"];
        ImmutableArray<string> arguments =
            [.. wanted.Where(flag => scene.Cluster.Flags.Contains(flag.Split('=')[0])).Select(flag => $"--{flag}")];
        await prober.CatchUpAsync();
        try
        {
            if (!arguments.IsEmpty)
                await ChangedStart.RestartAsync(scene, target, new StartChange { Arguments = arguments }, stop);
            await CompressAsync(prober);
            if (scene.Cluster.Flags.Contains(Flags.WriteBudget))
                prober.Record(target, Probes.WriteBudget, await SpendBudgetAsync(prober));
            else
                prober.RecordUnsupported(
                    Probes.WriteBudget, $"the node has no --{Flags.WriteBudget} to bring it within reach");
        }
        finally
        {
            if (!arguments.IsEmpty)
                await ChangedStart.RestartAsync(scene, target, new StartChange(), CancellationToken.None);
        }
    });

    /// <summary>
    /// Checks that a compressible value reads back correctly, if the node supports envelope version 2.
    /// </summary>
    private static async Task CompressAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        if (!(await scene.Control.GetCapabilityAsync(target, prober.Timeout, stop)).StorageEnvelopeV2Capable)
        {
            prober.RecordUnsupported(Probes.Compressible, "the node does not report storage_envelope_v2_capable");
            return;
        }

        var value = new string('a', 64);
        var answer = await prober.AsLeaderAsync(async () =>
        {
            await prober.SetAsync(target, "compressible", value);
            return await prober.GetAsync(target, "compressible");
        });
        prober.Record(target, Probes.Compressible, answer with { Expected = value });
    }

    /// <summary>
    /// Sends writes until the target node refuses one or exceeds its key's write limit. The node must be leader, since
    /// followers cannot refuse writes.
    /// </summary>
    private static async Task<ProbeAnswered> SpendBudgetAsync(Prober prober)
    {
        const int AtOnce = 10;
        var key = await ReadKeyAsync();
        for (var written = 0; written <= Budget; written += AtOnce)
        {
            var answers = await prober.AsLeaderAsync(() => Task.WhenAll(
                Enumerable.Range(0, AtOnce).Select(key => prober.TrySetAsync(prober.Target, $"budget-{key}", "1"))));
            if (Array.Find(answers, answer => answer.Result != ProbeResult.Accepted) is { } refusal)
                return refusal;
        }

        // The design also lets the cluster rotate by itself, and the refusals before that may be too brief to see.
        return await ReadKeyAsync() != key
            ? new(ProbeResult.Refused, "the node rotated the key instead")
            : new(ProbeResult.Accepted, $"more than {Budget} writes were acknowledged under a budget of {Budget}");

        async Task<uint?> ReadKeyAsync() => (await SidecarKeys.ReadAsync(prober.Target, prober.Stop))?.ActiveStorage;
    }
}

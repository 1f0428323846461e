using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Finds out before the first run what a campaign will not be able to test, by starting each subject once.</summary>
internal static class CampaignPreflight
{
    public static async Task<ImmutableArray<Untested>> FindSkippedAsync(CampaignOrder order, TextWriter output, CancellationToken stop)
    {
        var skipped = ImmutableArray.CreateBuilder<Untested>();
        foreach (var subject in order.Subjects)
        {
            var plans = order.AllRuns.Where(run => run.Driver == subject.DriverName).Select(run => run.Plan).ToList();
            if (plans.Count == 0)
                continue;
            await output.WriteLineAsync($"probing what {subject.Node.Node} supports");
            try
            {
                var (abilities, profile) = await ProbeAsync(order, subject, plans[0] with { Steps = [] }, stop);
                skipped.AddRange(plans.SelectMany(plan => PlanCoverage.FindSkipped(plan, subject.Machine, abilities, profile)));
            }
            catch (ClusterException exception)
            {
                // The runs meet the same problem, and the campaign's reports record it.
                await output.WriteLineAsync($"the probe failed: {ErrorLine.Of(exception.Message)}");
            }
        }

        return skipped.ToImmutable();
    }

    private static async Task<(NodeAbilities, NodeProfile)> ProbeAsync(
        CampaignOrder order,
        CampaignSubject subject,
        Plan plan,
        CancellationToken stop)
    {
        const string Name = "probe";
        var folder = new RunStore(order.Store).Create(Name, DateTimeOffset.UtcNow);
        try
        {
            var request = new CampaignLauncher(order.Store, archive: null, []).Request(subject, plan, Name, folder);
            await using var cluster = await ClusterFactory.CreateAsync(request, folder, _ => { }, stop);
            await cluster.StartAsync(stop);
            var time = TimeProvider.System;
            return (cluster.Abilities, await NodeProbe.ProbeAsync(cluster, new ClusterControl(cluster, time), time, stop));
        }
        finally
        {
            if (Directory.Exists(folder.Root))
                RunStore.Discard(folder);
        }
    }
}

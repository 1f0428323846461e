using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Probes each node build's capabilities by starting it once before the first run.</summary>
internal static class CampaignPreflight
{
    /// <summary>Returns the subject with its probed capabilities, or unchanged if it fails to start.</summary>
    public static async Task<CampaignSubject> ProbeAsync(CampaignSubject subject, string store, TextWriter output, CancellationToken stop)
    {
        var settings = RandomPlans.Defaults with { ElectionTimeout = ScenarioSetup.Usual.ElectionTimeout };
        var plan = NodeSupport.EmptyPlan(subject.SetupFor(scenario: null).ApplyTo(settings));
        var request = subject.CreateRequest(plan, NodeSupport.FolderName, store);
        try
        {
            var support = await NodeSupport.ProbeAsync(request, output, stop);
            return subject with { Support = support, Elections = new() };
        }
        catch (ClusterException exception)
        {
            // The runs meet the same problem, and the campaign's reports record it.
            output.WriteLine($"the probe failed: {ErrorLine.Of(exception.Message)}");
            return subject;
        }
    }

    /// <summary>Returns the planned items that the node or machine cannot test.</summary>
    public static ImmutableArray<Untested> FindSkipped(CampaignOrder order) =>
    [
        .. from subject in order.Subjects
           let support = subject.Support
           where support is not null
           from run in order.AllRuns
           where run.Driver == subject.DriverName
           from skipped in PlanCoverage.FindSkipped(run.Plan, subject.Machine, support.Abilities, support.Profile)
           select skipped,
    ];

    /// <summary>Names the faults that are left to the nightly, unless the campaign plans them all the same.</summary>
    public static IEnumerable<Untested> ListNightlyFaults(IEnumerable<CampaignRun> runs) =>
        from fault in FaultCatalogue.All
        where fault.Has(FaultTraits.Nightly) && !runs.Any(run => run.Plan.Injects(one => one.Name == fault.Name))
        select new Untested(UntestedReason.LeftOut, fault.Name, "only the nightly campaign injects it");
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Finds out each build's listed bugs and capabilities before the first run.</summary>
internal static class CampaignPreflight
{
    /// <summary>Returns the subjects with their confirmed bugs, and their capabilities if those are needed.</summary>
    public static async Task<ImmutableArray<CampaignSubject>> PrepareAsync(
        CampaignOrder order, List<ICampaignStage> stages, bool needsProbe, TextWriter output, CancellationToken stop)
    {
        // A bug that is not tried in this time is still tried when a finding resembles it.
        var limit = order.Budget == Timeout.InfiniteTimeSpan ? order.Budget : order.Budget / 4;
        var prepared = new List<CampaignSubject>();
        output = TextWriter.Synchronized(output);
        foreach (var listed in order.Subjects.Select(subject => subject with { Known = order.KnownIssues }))
        {
            var subject = await ConfirmAsync(listed);
            var isLeft = needsProbe && !MayRunBesideTrials(listed);
            prepared.Add(isLeft ? await ProbeAsync(subject, order.Store, output, stop) : subject);
        }

        return [.. prepared];

        async Task<CampaignSubject> ConfirmAsync(CampaignSubject listed)
        {
            using var queue = MachineQueue.Open(limit, order.Store, output, stop);
            using var end = CancellationTokenSource.CreateLinkedTokenSource(queue.End);
            var item = new WorkItem(WorkKind.Admin, MachineCheck.UsualNodes, Cores: 0);
            var probing = needsProbe && MayRunBesideTrials(listed)
                ? queue.RunAsync(item, () => ProbeAsync(listed, order.Store, output, stop), stop)
                : Task.FromResult(listed);
            var previews = order.Kind.IsAboutChange && MayRunBesideTrials(listed) && listed.Known.Issues.Any(IsNeeded)
                ? stages.ConvertAll(stage => stage.PreviewAsync(queue, output, end.Token))
                : [];
            try
            {
                var build = listed.CreateTrialRequest(order.Store);
                var trials = BugTrials.PrepareAsync(build, IsNeeded, queue, output, stop);
                await Task.WhenAll(probing, trials);
                return await probing with { Known = await trials };
            }
            finally
            {
                await end.CancelAsync();
                await Task.WhenAll(previews);
            }
        }

        // A promise must not count as kept only because no run has met the bug that breaks it.
        bool IsNeeded(KnownIssue issue) => BugTrials.Avoids(issue)
            || (BugTrials.IsQuick(issue) && IssuePromises.List(issue).Any(id =>
                order.Kind.Name == CampaignCatalogue.Gate || order.Campaign.RequiredPromises.Contains(id)));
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

    /// <summary>Not if the trials decide how nodes are started, or need most of a Docker Engine's networks.</summary>
    private static bool MayRunBesideTrials(CampaignSubject subject) => subject.Driver.Driver == Driver.Process
        && subject.Known.FindAvoidances(subject.Node, scenario: null)
            .All(one => one is { NodeArgs.IsEmpty: true, NodeEnv.IsEmpty: true });

    /// <summary>Returns the subject with its probed capabilities, or unchanged if it fails to start.</summary>
    private static async Task<CampaignSubject> ProbeAsync(
        CampaignSubject subject, string store, TextWriter output, CancellationToken stop)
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
}

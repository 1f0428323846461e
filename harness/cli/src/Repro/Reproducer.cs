using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Archives;
using Elastickv.Jepsen.Cli.KnownIssues;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>Provokes bugs on real nodes.</summary>
/// <param name="Template">The build, its lists and the store. Of its plan only the seed counts.</param>
/// <param name="Setup">How nodes are started.</param>
/// <param name="Output">Takes the progress.</param>
internal sealed record Reproducer(RolloutRequest Template, Overrides Setup, TextWriter Output) : IReproducer
{
    private const string OrdinaryScenario = "rollout-quiet";

    /// <summary>How many rounds or runs must pass; null for what each reproduction says.</summary>
    public int? Repeat { get; init; }

    private KnownIssueChoice Known => Template.KnownIssues;

    private ReproFiles Files => new(Known);

    public async Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop)
    {
        if (issue.ReproducedBy is not { } name)
        {
            return issue.Reproduction?.ByHand is { } steps
                ? new(Verdict.Unknown, "it must be tried by hand") { Details = [steps] }
                : new(Verdict.Unknown, "its entry has no reproduction");
        }

        var requests = Files.FindRequests(issue);
        if (requests is null && issue is { Explanations.IsEmpty: true, MatchesBySymptom: false })
            return new(Verdict.Unknown, "no run could recognize it: give its entry \"explains\"");
        using var heartbeat = Announce(name);
        var settings = Setup.ApplyTo(ScenarioOptions.Usual);
        return requests is null
            ? await RepeatScenarioAsync(issue, stop)
            : await RequestTrial.RunAsync(requests, Template.Subject, settings, Repeat, stop);
    }

    public async Task<ReproResult> RunWithoutAsync(IReadOnlyList<KnownIssue> gone, CancellationToken stop)
    {
        var ids = gone.Select(issue => issue.Id).ToList();
        var known = Known with
        {
            Issues = Known.Issues.RemoveAll(issue => ids.Contains(issue.Id)),
            Dropped = [.. Known.Dropped.Union(ids, StringComparer.Ordinal)],
        };

        // The entry's scenario also has the workloads in which the rest of the bug would show.
        var name = ScenarioCatalogue.All.Select(scenario => scenario.Name)
            .FirstOrDefault(own => own == gone[0].Scenario && own != gone[0].ReproducedBy, OrdinaryScenario);
        using var heartbeat = Announce(name);
        var setup = Setup.Avoiding(KnownCauses.Avoidances(known.Issues, Template.Subject, scenario: null));
        var run = await LaunchAsync(PlanBuiltIn(name, Template.Plan.Seed, setup), known, stop);
        var overview = new RunOverview(run.Verdict);
        return new(overview.Outcome.Verdict, $"the scenario {name} is {overview.Conclusion}")
        {
            Details =
            [
                .. overview.Outcome.NewCauses.Select(cause => cause.What),
                .. overview.Reasons.Select(reason => reason.Text),
                $"Report: {run.Folder.Report}",
            ],
        };
    }

    /// <summary>The plan of a scenario, which avoids every other bug that it does not need.</summary>
    private Plan CreatePlan(KnownIssue issue, ulong seed)
    {
        var others = Known.Issues.RemoveAll(other => other.Id == issue.Id || issue.Despite.Contains(other.Id));
        var setup = Setup.Avoiding(KnownCauses.Avoidances(others, Template.Subject, scenario: null));
        return Files.FindScenario(issue)?.PlanOf(seed, setup) ?? PlanBuiltIn(issue.ReproducedBy!, seed, setup);
    }

    private static Plan PlanBuiltIn(string name, ulong seed, Overrides setup) =>
        ScenarioCatalogue.All.FirstOrDefault(one => one.Name == name)
            ?.PlanOf(seed, setup.ApplyTo(ScenarioOptions.Usual))
        ?? throw new PlanException($"the scenario {name} is not built in: name its file in \"reproduction\".");

    private ITimer Announce(string name)
    {
        Output.WriteLine($"  {ErrorLine.Of($"running {name} on {Provenance.Name(Template.Subject)}")}");
        return Heartbeat.Start($"running {name}", Output);
    }

    /// <summary>Starts a cluster only if the plan needs what few builds have, such as points.</summary>
    private async Task<Untested?> FindUnsupportedAsync(Plan plan, CancellationToken stop)
    {
        if (Find(NodeSupport.Everything) is null)
            return null;
        var probe = Template with { Plan = NodeSupport.EmptyPlan(plan.Settings) };
        return Find(await NodeSupport.ProbeAsync(probe, TextWriter.Null, stop));

        Untested? Find(NodeSupport node) => PlanCoverage
            .FindSkipped(plan, MachineAbilities.OfProcesses, node.Abilities, node.Profile)
            .FirstOrDefault(item => item.Reason == UntestedReason.Unsupported);
    }

    private async Task<ReproResult> RepeatScenarioAsync(KnownIssue issue, CancellationToken stop)
    {
        if (await FindUnsupportedAsync(CreatePlan(issue, Template.Plan.Seed), stop) is { } lack)
            return new(Verdict.Unknown, $"{lack.Name} was not tested: {lack.Why}");
        var tally = new ScenarioTally(issue, Repeat);
        for (var number = 0u; ; number++)
        {
            var plan = CreatePlan(issue, unchecked(Template.Plan.Seed + number));
            var run = await LaunchAsync(plan, Seek(issue with { Nodes = [], Scenario = plan.Scenario?.Name }), stop);
            var result = tally.Add(run.Verdict, plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name));
            if (result is { Verdict: not Verdict.Valid })
            {
                var proof = tally.FindProof(run.Verdict) is { } cause
                    ? new CauseDigest(StoredRun.LoadWithoutKeys(run.Folder.Root, FaultCatalogue.All), cause, "").Full()
                    : [];
                return result with { Details = [.. proof, $"Report: {run.Folder.Report}"] };
            }

            await Output.WriteLineAsync($"  run {number + 1}: {ErrorLine.Of(tally.Progress)}");
            if (Known.Of(run.Verdict) == Verdict.Invalid)
                await Output.WriteLineAsync($"  Report: {ErrorLine.Of(run.Folder.Report)}");
            else
                RunStore.Discard(run.Folder);
            if (result is not null)
                return result;
        }
    }

    /// <summary>The lists with this entry, even if it was dropped. Its place decides what it gets to explain.</summary>
    private KnownIssueChoice Seek(KnownIssue issue)
    {
        var dropped = Known.Dropped.Remove(issue.Id, StringComparer.Ordinal);
        var issues = Files.Issues.Where(one => !dropped.Contains(one.Id));
        return Known with { Issues = [.. issues.Select(one => one.Id == issue.Id ? issue : one)], Dropped = dropped };
    }

    private async Task<JudgedRun> LaunchAsync(Plan plan, KnownIssueChoice known, CancellationToken stop)
    {
        var folder = new RunStore(Template.Store).Create(Template.Name, DateTimeOffset.UtcNow);
        var request = Template with
        {
            Plan = plan,
            KnownIssues = known,
            Subject = known.RecordIn(Template.Subject),
            Folder = folder,
            Archive = new NoArchive(),
        };
        try
        {
            return await RolloutRun.RunQuietlyAsync(request, FaultCatalogue.All, stop);
        }
        catch (OperationCanceledException) when (Directory.Exists(folder.Root))
        {
            RunStore.Discard(folder);
            throw;
        }
    }
}

using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Reproduces known bugs on running clusters.</summary>
/// <param name="Template">The build, known issues and store. Only the seed of its plan is used.</param>
internal sealed record Reproducer(RolloutRequest Template, Overrides Setup, WorkQueue Queue, TextWriter Output)
    : IReproducer
{
    /// <summary>The number of rounds or runs that must pass; null for each reproduction's default.</summary>
    public int? Repeat { get; init; }

    /// <summary>Whether this build is being compared with another to verify a fix.</summary>
    public bool IsInProof { get; init; }

    /// <summary>Whether any wrong reply or exit of a request file fails, and not only the bug's own.</summary>
    public bool IsRegressionTest { get; init; }

    private KnownIssueChoice Known => Template.KnownIssues;

    private ReproFiles Files => field ??= new(Known);

    /// <summary>
    /// Tries the bug's shortest lives, which take seconds, and then its file or scenario. The new build of a proof also
    /// gets the variants of those lives.
    /// </summary>
    public async Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop)
    {
        using var trial = ActiveTrial.BeginTest($"the reproduction of {issue.Id}");
        var lives = new LifeReproducer(Template.Subject, Setup.ApplyTo(RandomPlans.Defaults), Queue, Announce);
        var feature = PlainReproductions.FindFeature(issue);
        var result = feature is null
            ? await lives.RunShortestAsync(issue, Repeat, stop)
            : await lives.RunFeatureAsync(feature, Known.Issues, stop);
        if (result is null || (!result.ShowsBug && issue.ReproducedBy is not null && feature is null))
        {
            var next = await RunReproductionAsync(issue, stop);
            result = result?.Then(next) ?? next;
        }

        if (result.Verdict == Verdict.Valid && IsInProof && !Template.IsBase)
            result = await lives.RunVariantsAsync(issue, Files.ListLives(issue), Known.Issues, stop) ?? result;

        // Not every caller reports a failure that is another bug's.
        if (result.ShowsBug || result.Verdict == Verdict.Valid)
            trial.Finish();
        return Template.IsBase ? result : KeptLife.Keep(result, Known.RecordIn(Template.Subject), Template.Store);
    }

    private async Task<ReproResult> RunReproductionAsync(KnownIssue issue, CancellationToken stop)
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
        if (requests is null)
            return await RepeatScenarioAsync(issue, stop);
        using var admission = await Queue.EnterAsync(new(WorkKind.Life, MachineCheck.UsualNodes, Cores: 0.2), stop);
        await using var cluster = new RequestCluster(Template.Subject, Setup.ApplyTo(ScenarioSetup.Usual));
        var trial = new RequestTrial(requests, cluster)
        {
            Rounds = Repeat,
            Bug = issue,
            OtherBugs = Files.FindOtherBugs(issue),
            Open = Known.Issues,
        };
        var result = await trial.RunAsync(stop);
        return result with
        {
            Verdict = result.IsOtherFailure && !IsRegressionTest ? Verdict.Unknown : result.Verdict,
            Life = result.Life is { } life ? life with { File = issue.Id } : null,
        };
    }

    private static List<string> Describe(JudgedRun run, Cause cause) =>
        new CauseDigest(StoredRun.LoadWithoutKeys(run.Folder.Root, FaultCatalogue.All), cause, "").Full();

    /// <summary>Says what begins, and then reports progress.</summary>
    private ITimer Announce(string name)
    {
        var build = IsInProof ? $"the {(Template.IsBase ? "old" : "new")} build" : Provenance.Name(Template.Subject);
        Output.WriteLine($"  {ErrorLine.Of($"running {name} on {build}")}");
        return Heartbeat.Start($"running {name}", Output);
    }

    /// <summary>
    /// Returns a feature that the plan needs and the build lacks, or null. Probes a cluster only for uncommon features,
    /// such as instrumentation.
    /// </summary>
    private async Task<Untested?> FindUnsupportedAsync(Plan plan, CancellationToken stop)
    {
        if (Find(NodeSupport.Everything) is null)
            return null;
        var probe = Template with { Plan = NodeSupport.EmptyPlan(plan.Settings) };
        return Find(await NodeSupport.ProbeAsync(probe, TextWriter.Null, stop));

        Untested? Find(NodeSupport node) => PlanCoverage
            .FindSkipped(plan, MachineAbilities.OfContainers, node.Abilities, node.Profile)
            .FirstOrDefault();
    }

    private async Task<ReproResult> RepeatScenarioAsync(KnownIssue issue, CancellationToken stop)
    {
        if (await FindUnsupportedAsync(CreatePlan(0), stop) is { } lack)
            return new(Verdict.Unknown, $"{lack.Name} was not tested: {lack.Why}") { IsUnsupported = true };

        // The entry recognizes the bug and counts its triggers. A replay of the run must not accept it.
        var tally = new ScenarioTally(issue, Repeat) { CountsSigns = IsInProof && Template.IsBase };
        var without = Known.WithFixed([.. Known.Dropped, issue.Id]);
        for (var number = 0u; ; number++)
        {
            var plan = CreatePlan(number);
            var active = WithIssueActive(issue with { Nodes = [], Scenario = plan.Scenario?.Name });
            var run = await LaunchAsync(plan, active, without, stop);
            var faults = plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name);
            var result = tally.Add(run.Verdict, faults);
            if (result is not null && tally.FindProof(run.Verdict) is { } proof)
            {
                var verdict = UnfixedCauses.LabelReproTarget(run.Verdict, issue);
                AtomicFile.Write(run.Folder.Verdict, stream => VerdictFile.Write(verdict, stream));
                RunJudge.WriteReports(without.ApplyTo(StoredRun.Load(run.Folder.Root, FaultCatalogue.All)), verdict);
                return result with { Details = [.. Describe(run, proof), await KeepAsync(run, stop)] };
            }

            if (result is { Verdict: not Verdict.Valid })
                return result with { Details = [.. FormatSection.Digest(run.Verdict), await KeepAsync(run, stop)] };
            Output.WriteLine($"  run {number + 1}: {ErrorLine.Of(tally.Progress)}");
            if (Known.Of(run.Verdict) == Verdict.Invalid)
                Output.WriteLine($"  {ErrorLine.Of(await KeepAsync(run, stop))}");
            else
                RunStore.Discard(run.Folder);
            if (result is not null)
                return result;
        }

        Plan CreatePlan(uint number) =>
            Files.CreatePlan(issue, Template.Subject, Setup, unchecked(Template.Plan.Seed + number));
    }

    /// <summary>
    /// Returns the known issues with <c>issue</c> active, even if marked as fixed. The list keeps its order, which sets
    /// matching priority.
    /// </summary>
    private KnownIssueChoice WithIssueActive(KnownIssue issue) =>
        (Known with { Listed = [.. Known.Listed.Select(one => one.Id == issue.Id ? issue : one)] })
        .WithFixed(Known.Dropped.Remove(issue.Id, StringComparer.Ordinal));

    /// <summary>Compacts a run and makes it the latest. Returns the line that names its report.</summary>
    private async Task<string> KeepAsync(JudgedRun run, CancellationToken stop)
    {
        if (!Template.IsBase)
            new RunStore(Template.Store).MarkLatest(run.Folder);
        await new RunLauncher(FaultCatalogue.All).KeepAsync(Template, run, stop);
        return $"Report: {run.Folder.Report}";
    }

    private Task<JudgedRun> LaunchAsync(
        Plan plan, KnownIssueChoice known, KnownIssueChoice recorded, CancellationToken stop)
    {
        var request = Template with { Plan = plan, KnownIssues = known, Subject = recorded.RecordIn(Template.Subject) };

        // One run keeps a Docker Engine busy.
        var item = WorkItem.OfRun(plan, WorkKind.Run) with
        {
            Pool = request.Subject.Driver == RunSubject.DockerDriver ? (Queue, 1) : null,
        };
        return Queue.RunAsync(
            item, () => new RunLauncher(FaultCatalogue.All).RunAsync(request, RunPurpose.Trial, stop), stop);
    }
}

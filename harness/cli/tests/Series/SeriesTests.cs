using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Tests.Campaigns;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;
using static Elastickv.Jepsen.Cli.Tests.Series.Samples;

namespace Elastickv.Jepsen.Cli.Tests.Series;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class SeriesTests : IDisposable
{
    private static readonly Finding StaleRead = new("stale-read", "A read was stale.");

    private readonly TestFolder _folder = new();

    private RolloutRequest Request => new CampaignSubject(
            new DriverChoice(Driver.Process, ""), MachineAbilities.OfProcesses, new RunSubject("process", "node"))
        .CreateRequest(NodeSupport.EmptyPlan(ScenarioSetup.Usual), "test", _folder.Path);

    public void Dispose() => _folder.Dispose();

    [Test]
    public void Fisher_has_the_value_of_the_tea_tasting_experiment() =>
        Assert.That(Statistics.Fisher(new Tally(3, 4, 0), new Tally(1, 4, 0)), Is.EqualTo(17 / 70.0).Within(1e-9));

    [Test]
    public void A_run_counts_if_the_fault_before_the_cause_had_its_effect_and_the_check_was_decided()
    {
        ImmutableArray<RunEvent> timeline =
        [
            RunEvent.Of(1, RunEventKind.FaultBegin, "kill", [], new FaultBegan("f1")),
            RunEvent.Of(2, FaultWitnessed.Kind, "kill", [], new FaultWitnessed("f1", FaultOutcome.Witnessed, "")),
            RunEvent.Of(9, RunEventKind.FaultBegin, "pause", [], new FaultBegan("f2")),
        ];
        var sought = SoughtCause.Of(Run(Verdict.Invalid, events: 3).Symptoms.Single());

        RunSample[] runs = [Run(Verdict.Valid, 2), Run(Verdict.Valid, 1), Run(Verdict.Unknown, 3)];

        Assert.That(runs.Select(sought.Counts), Is.EqualTo([true, false, false]));

        RunSample Run(Verdict verdict, int events) =>
            RunSample.Of(Judged(verdict), timeline[..events], KnownIssueChoice.Nothing.Policy);
    }

    [TestCase("write-lost", null, ExpectedResult = true)]
    [TestCase("write-lost", "U-08 link", ExpectedResult = false)]
    [TestCase("not-atomic", null, ExpectedResult = true)]
    public bool A_stale_read_is_grave_unless_its_cause_is_listed(string root, string? known)
    {
        var stale = Judged(Verdict.Invalid);
        var cause = stale.Causes[0] with { Mechanism = root, Signature = root, Known = known };
        var sought = SoughtCause.Of(Sample(stale).Symptoms.Single());

        return sought.IsGraveIn(Sample(stale with { Causes = [cause with { Consequences = ["stale-read"] }] }));

        static RunSample Sample(RunVerdict verdict) => RunSample.Of(verdict, [], KnownIssueChoice.Nothing.Policy);
    }

    [Test]
    public void Repeats_end_with_the_count_of_runs_that_reached_the_trigger()
    {
        var clean = SeriesText
            .Summarize([Unreached, .. Enumerable.Repeat(Clean, 10)], SoughtCause.Of(Stale), Verdict.Valid).ToList();
        var flaky = SeriesText.Summarize([Showing(Stale), Clean], sought: null, Verdict.Invalid);

        Assert.That(clean, Has.One.Contains("26%"));
        Assert.That(clean[^1], Does.EndWith(" 0 of 10 invalid"));
        Assert.That(flaky.Single(), Does.EndWith(" 1 of 2 invalid"));
    }

    [TestCase(4, 4, 4)]
    [TestCase(4, 20, 29)]
    public async Task Bisect_repeats_as_the_rate_needs_and_ignores_other_causes(int shown, int runs, int needed)
    {
        var rates = new CauseRates(new RunFolder(_folder.Path), Request.Plan);
        rates.Add(Stale.Signature, shown, runs);
        Assert.That(await BisectAsync(Showing(Crash), rates), Is.EqualTo((0, needed)));
    }

    [TestCase(1, ExpectedResult = "0 after 3 + 5")]
    [TestCase(15, ExpectedResult = "0 after 30 + 110")]
    [TestCase(99, ExpectedResult = "125 after 30 + 13")]
    [TestCase(null, ExpectedResult = "125 after 0 + 13")]
    public async Task<string> Bisect_calls_no_build_good_before_it_has_measured_the_rate(int? period)
    {
        var (bad, measured, clean) = (Request with { Name = "bad" }, 0, 0);
        var series =
            new SeriesRequest([Request]) { Sought = SoughtCause.Of(Stale), OnBadBuild = period is null ? null : bad };

        return $"{await Bisection.RunAsync(series, RunAsync, TextWriter.Null)} after {measured} + {clean}";

        Task<RunSample> RunAsync(RolloutRequest request)
        {
            clean += request == bad ? 0 : 1;
            return Task.FromResult(request == bad && ++measured % period == 0 ? Showing(Stale) : Clean);
        }
    }

    [Test]
    public async Task Bisect_skips_a_build_that_misses_the_trigger() =>
        Assert.That(await BisectAsync(Unreached, rates: null), Is.EqualTo((125, 3)));

    [Test]
    public void A_result_of_the_base_is_used_once_and_only_for_the_same_build_plan_and_list()
    {
        var request = Request with { KnownIssues = new KnownIssueChoice(KnownIssueFile.ReadShipped(), Accepts: true) };
        var shorter = request.KnownIssues with { Listed = request.KnownIssues.Issues.RemoveAt(0) };
        new BaseResults("sha256:aa").Keep(request, Showing(Stale));
        var stored = new BaseResults("sha256:aa");

        Assert.That(new BaseResults("sha256:bb").Take(request), Is.Null);
        Assert.That(stored.Take(request with { Plan = request.Plan with { Seed = 2 } }), Is.Null);
        Assert.That(stored.Take(request with { KnownIssues = shorter }), Is.Null);
        Assert.That(stored.Take(request)?.Symptoms.Single().Findings, Is.EqualTo(Stale.Findings));
        Assert.That(stored.Take(request), Is.Null);
    }

    [Test]
    public void Results_under_other_plans_count_once_and_only_for_nodes_that_were_started_alike()
    {
        var (stored, other) = (new BaseResults("sha256:aa"), Request.Plan with { Seed = 2 });
        var planted = other with { Settings = other.Settings with { Defect = "stale-read" } };
        var tuned = other with { Settings = other.Settings with { NodeArgs = ["--fast"] } };

        foreach (var plan in new[] { Request.Plan, other, other, planted, tuned })
            stored.Keep(Request with { Plan = plan }, Showing(Stale) with { Folder = $"seed {plan.Seed}" });

        Assert.That(stored.ReadOthers([Request]).Select(run => run.Folder), Is.EqualTo(["seed 2"]));
    }

    [TestCase("reference", ExpectedResult = false)]
    [TestCase("upstream", ExpectedResult = true)]
    public async Task<bool> Only_a_base_with_the_flags_of_elastickv_gets_the_shipped_list(string profile)
    {
        var binary = _folder.At("base");
        await File.WriteAllTextAsync(
            binary, $"#!/bin/sh\nELASTICKV_PROFILE={profile} exec '{BuiltPrograms.Node}' \"$@\"\n");
        File.SetUnixFileMode(binary, UnixFileMode.UserRead | UnixFileMode.UserExecute);

        var known = await BaseRecognition.ChooseListAsync(
            new BaseBuild(new RunSubject("process", binary), TimeSpan.Zero),
            new CampaignSubject(Request.Driver, MachineAbilities.OfProcesses, Request.Subject),
            _folder.At("runs"),
            TextWriter.Null,
            CancellationToken.None);

        return known is { Accepts: true, Issues.IsEmpty: false };
    }

    [TestCase(CauseStatus.New, Verdict.Invalid)]
    [TestCase(CauseStatus.Shared, Verdict.Valid)]
    [TestCase(CauseStatus.Undecided, Verdict.Unknown)]
    public void A_comparison_decides_a_campaign_also_after_a_merge(CauseStatus status, Verdict verdict)
    {
        var run = new CampaignRun("random", "process", Request.Plan, "replay");
        var folder = CampaignFolder.Open(
            _folder.Path, ImmutableDictionary<string, string>.Empty, DateTimeOffset.UnixEpoch);
        var stored = new RunStore(_folder.Path).Create(run.Name, DateTimeOffset.UnixEpoch);
        var cause = new ComparedCause("stale-read", status, new Tally(4, 4, 1), new Tally(1, 4, 1));
        JournalSample.Write(
            folder,
            JournalSample.Plan(new("test", IsComplete: false, [run])),
            new JournalRecord.RunEnded(run, new(run.Id, 1, stored.Root, Error: null), Judged(Verdict.Invalid)),
            new JournalRecord.Compared(run.Id, stored.Label, new BuildComparison(verdict, "why", [cause])),
            JournalSample.End);
        folder.Close();

        var merged = JournalSample.Merge(folder.Root);

        Assert.That(merged.Verdict, Is.EqualTo(verdict));
        Assert.That(CampaignConclusion.Of(merged, ""), Does.Contain("4 of 4 runs; base: 1 of 4"));
    }

    [Test]
    public void A_first_attempt_is_compared_if_its_repeat_lacks_its_cause([Values] Verdict compared)
    {
        var run = new CampaignRun("random", "process", Request.Plan, "replay");
        var known = Judged(Verdict.Invalid);
        known = known with { Causes = [known.Causes[0] with { Known = "U-1 link" }] };
        var journal = RepeatWith(Judged(Verdict.Valid) with { Causes = [] });

        var first = BaseStage.SelectAttempts(Ledger.Decide([journal])).Single().Attempt.Entry.Folder!;
        journal = journal.With(new JournalRecord.Compared(run.Id, first, new BuildComparison(compared, "why", [])));

        Assert.That((first, Ledger.Decide([journal]).Verdict), Is.EqualTo(("random/1", compared)));
        Assert.That(BaseStage.SelectAttempts(Ledger.Decide([RepeatWith(known)])).Single().Id, Is.EqualTo(run.Id));

        StoredJournal RepeatWith(RunVerdict second) => new(
            "",
            [
                new JournalRecord.Began(JournalFiles.CurrentVersion, "id", []),
                JournalSample.Plan(new("test", IsComplete: false, [run]) { AcceptsKnown = true }),
                new JournalRecord.RunEnded(run, new(run.Id, 1, "random/1", Error: null), known),
                new JournalRecord.RunEnded(run, new(run.Id, 1, "random/2", Error: null), second),
                JournalSample.End,
            ]);
    }

    [TestCase("rollout --against missing", "is not a file")]
    [TestCase("rollout --against-budget 1m", "add --against")]
    [TestCase("rollout --against /bin/true --against-budget soon", "--against-budget soon")]
    [TestCase("rollout --against /bin/true --keep", "--keep")]
    [TestCase("rollout --bisect", "add --plan")]
    [TestCase("rollout --repeat 0", "out of range")]
    [TestCase("rollout --cause stale-read", "add --repeat")]
    [TestCase("scenario rollout-quiet --bisect --cause stale-raed", "is unknown")]
    [TestCase("scenario rollout-quiet --bisect --against /bin/true", "leave out --against")]
    public async Task Bad_options_are_refused_before_any_run(string line, string reason) =>
        (await CommandLineRun.OfAsync([.. line.Split(' '), "--driver", "process", "--store", _folder.Path]))
            .IsBadInput(reason);

    [Test]
    public void Coverage_of_several_runs_is_gathered_without_truncated_counters()
    {
        foreach (var run in (string[])["1", "2"])
        {
            var files = Directory.CreateDirectory(_folder.At(run, GoRuntime.CoverFolder)).FullName;
            File.WriteAllText($"{files}/covmeta.a", "metadata");
            File.WriteAllText($"{files}/covcounters.a.{run}", $"counters\0cwm{new string('\0', 12)}");
            File.WriteAllText($"{files}/covcounters.a.cut", "counters without their footer");
            GoCoverage.Collect(new RunFolder(_folder.At(run)), _folder.At("all"), TextWriter.Null);
        }

        Assert.That(
            Directory.GetFiles(_folder.At("all"), "cov*").Select(Path.GetFileName),
            Is.EquivalentTo(["covmeta.a", "covcounters.a.1", "covcounters.a.2"]));
    }

    private static RunVerdict Judged(Verdict verdict) =>
        new([new CheckResult("linearizable", verdict, [StaleRead], ImmutableSortedDictionary<string, long>.Empty)])
        {
            Causes = [new Cause("stale-read", "a stale read", StaleRead, 1) { Signature = "stale-read", Time = 5 }],
        };

    private async Task<(int Code, int Runs)> BisectAsync(RunSample result, CauseRates? rates)
    {
        var runs = 0;
        var series = new SeriesRequest([Request]) { Sought = SoughtCause.Of(Stale), Rates = rates };
        return (await Bisection.RunAsync(series, RunAsync, TextWriter.Null), runs);

        Task<RunSample> RunAsync(RolloutRequest _)
        {
            runs++;
            return Task.FromResult(result);
        }
    }
}

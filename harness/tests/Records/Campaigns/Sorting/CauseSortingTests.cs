using System.Runtime.CompilerServices;
using System.Text;
using System.Xml.Linq;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Sorting;

/// <summary>
/// The folder <c>Night</c> has extracts of the verdicts of four red runs of one nightly on the unchanged elastickv.
/// </summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CauseSortingTests : IDisposable
{
    private const string Xadd =
        "redis-incompatible: redis-model: XADD in a script on an expired key: the reply is wrong";
    private const string Ltrim = "redis-incompatible: redis-model: LTRIM on a list: the stored value is wrong";
    private const string Del = "redis-incompatible: redis-model";
    private const string Nan = "redis-incompatible: ZINCRBY is not rejected";
    private const string Stale = "s3-incompatible";

    private static readonly ComparedCause OnBoth = Compare(CauseStatus.Shared, (1, 1), (1, 1));
    private static readonly ComparedCause OnNew = Compare(CauseStatus.New, (7, 7), (0, 7));
    private static readonly ComparedCause OnNeither = Compare(CauseStatus.Undecided, (0, 2), (0, 2));

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Test]
    public void Old_bugs_and_answers_seen_once_are_warnings_in_every_report()
    {
        Store("1/2", ["emptied-set", "nan-score"], (Xadd, OnBoth), (Del, OnNeither), (Nan, OnBoth));
        Store("2/2", ["stray-rows", "swarm-stale-read"], (Ltrim, OnBoth), (Stale, OnNeither));

        var result = Merge();

        var screen = CampaignConclusion.Of(result, ".");
        using var junit = new MemoryStream();
        JUnitReport.Write(result, junit);
        var suites = XElement.Load(new MemoryStream(junit.ToArray()));
        Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(result.Final.Select(run => run.Verdict), Is.All.EqualTo(Verdict.Invalid));
        Assert.That(
            CampaignHeadline.Of(result),
            Does.StartWith("NO REGRESSION SHOWN since d9a031d: 3 old bugs, newly seen; 2 wrong answers seen once;"));
        Assert.That(screen, Does.StartWith("Warning: [old bug, newly seen]").And.Not.Contain("VALID"));
        Assert.That(screen, Does.Contain("Warning: [seen once]").And.Contain("list: elastickv-jepsen known-issue"));
        Assert.That(MarkdownSummary.Of(result), Does.Contain("old bug, newly seen").And.Not.Contain(_folder.Path));
        Assert.That(((int?)suites.Attribute("failures"), (int?)suites.Attribute("errors")), Is.EqualTo((0, 0)));
        Assert.That(
            suites.Elements().Single(suite => (string?)suite.Attribute("name") == "new causes").Descendants("skipped"),
            Has.Exactly(5).Items);
    }

    [Test]
    public void An_old_bug_does_not_excuse_a_regression_with_its_signature()
    {
        Store("1/1", ["emptied-set", "stray-rows"], (Xadd, OnBoth), (Del, OnBoth), (Ltrim, OnNew));

        var result = Merge();

        Assert.That(CampaignHeadline.Of(result), Does.StartWith("INVALID: 1 regression since d9a031d;"));
        Assert.That(CampaignConclusion.Of(result, "."), Does.StartWith("1. [regression since d9a031d] LTRIM"));
        Assert.That(result.Final.Select(run => run.Counted), Is.EqualTo([Verdict.Valid, Verdict.Invalid]));
    }

    [Test]
    public void Only_the_old_bugs_of_a_night_are_left_for_drafts()
    {
        var folder = Store("1/1", ["emptied-set", "stray-rows"], (Xadd, OnBoth), (Del, OnNeither), (Ltrim, OnNew));
        var result = Merge();
        AtomicFile.Write(folder.Verdict, file => CampaignVerdictFile.Write(result, file));

        Assert.That(NewCauses.ListNotOld(folder.Root), Is.EquivalentTo([Del, Ltrim]));
    }

    [TestCase(CauseStatus.Undecided, Verdict.Unknown)]
    [TestCase(CauseStatus.Shared, Verdict.Valid)]
    [TestCase(CauseStatus.New, Verdict.Invalid)]
    public void A_merge_sorts_by_the_evidence_of_all_shards(CauseStatus other, Verdict verdict)
    {
        Store("1/2", ["nan-score"], (Nan, OnNeither));
        Store("2/2", ["nan-score"], (Nan, new[] { OnBoth, OnNew, OnNeither }.Single(one => one.Status == other)));

        Assert.That(Merge().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void An_old_bug_fails_if_it_lost_a_write_in_a_repeat()
    {
        Store("1/1", ["swarm-stale-read"], (Stale, OnBoth with { IsGrave = true }));

        var result = Merge();

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(CampaignConclusion.Of(result, "."), Does.Contain("In a repeat it exposed or lost data"));
    }

    [TestCase(CauseStatus.Shared, "old bug, but grave", "This is an old bug", 0)]
    [TestCase(CauseStatus.New, "regression since d9a031d", "Fix or revert a commit since d9a031d", 1)]
    public void A_grave_finding_says_whether_it_is_old(CauseStatus status, string label, string next, int notOld)
    {
        var trial = (status == CauseStatus.New ? OnNew : OnBoth) with { IsGrave = true };
        var folder = Store("1/1", ["swarm-stale-read"], (Stale, trial));
        var result = Merge();
        AtomicFile.Write(folder.Verdict, file => CampaignVerdictFile.Write(result, file));

        Assert.That(
            CampaignConclusion.Of(result, "."), Does.StartWith($"1. [{label}]").And.Contain($"Next step: {next}"));
        Assert.That(NewCauses.ListNotOld(folder.Root), Has.Count.EqualTo(notOld));
    }

    [Test]
    public void Without_a_last_good_build_a_new_cause_fails()
    {
        StoreUnsorted("1/1", ["nan-score"]);

        Assert.That(CampaignHeadline.Of(Merge()), Does.StartWith("INVALID: 1 new finding;"));
    }

    [Test]
    public void An_old_bug_does_not_hide_what_else_is_wrong_with_its_run()
    {
        var run = Read("nan-score");
        var doubt = new Finding(EvidenceKinds.CheckerFailed, "a checker failed") { IsDoubt = true };
        var failed = run.Remaining[0] with { Verdict = Verdict.Unknown, Findings = [doubt] };
        var trial = new LastGoodResult("d9a031d", [new(Nan, RetrialKind.Requests, OnBoth)]);

        Assert.That(Decide(run, accepts: true), Is.EqualTo(Verdict.Valid));
        Assert.That(Decide(run, accepts: false), Is.EqualTo(Verdict.Invalid));
        Assert.That(Decide(run with { Remaining = run.Remaining.Add(failed) }, true), Is.EqualTo(Verdict.Unknown));

        Verdict Decide(RunVerdict verdict, bool accepts)
        {
            var outcome = CampaignSample.Outcome(CampaignSample.Run("a"), Verdict.Invalid) with
            {
                Judgement = verdict,
                AcceptsKnown = accepts,
            };
            var campaign = new Campaign("nightly", IsComplete: false, [outcome.Run]);
            return new CampaignResult(campaign, LastGoodResult.Weigh([trial], [outcome])) { Stages = [trial] }.Verdict;
        }
    }

    [TestCase("cleartext")]
    [TestCase("key-leak")]
    [TestCase("key-part-readable")]
    [TestCase("nonce-reused")]
    [TestCase("write-lost")]
    [TestCase("object-lost")]
    [TestCase("write-twice")]
    [TestCase("key-unknown")]
    [TestCase("retired-key-needed")]
    [TestCase("not-linearizable")]
    [TestCase("stale-read")]
    [TestCase("not-atomic")]
    [TestCase("future-value")]
    [TestCase("dequeued-twice")]
    [TestCase("redis-incompatible: SET leaves the wrong contents")]
    public void Exposed_data_and_violations_of_consistency_fail_whatever_the_earlier_build_does(string signature)
    {
        var mechanism = MechanismCatalogue.NameIn(signature);
        var cause = new Cause(mechanism, "", new Finding(mechanism, ""), 1) { Signature = signature };
        var behind = new Cause(Stale, "", new Finding(Stale, ""), 2) { Parts = [new(signature, "", 1)] };

        Assert.That(Sort([cause], [OnBoth]), Is.EqualTo(CauseClass.Grave));
        Assert.That(Sort([cause], [OnNeither]), Is.EqualTo(CauseClass.Grave));
        Assert.That(Sort([behind], [OnBoth]), Is.EqualTo(CauseClass.Grave));
    }

    [TestCase("stale-read", 0, 2, 2, CauseClass.Grave)]
    [TestCase("s3-incompatible", 0, 2, 2, CauseClass.SeenOnce)]
    [TestCase(Stale, 1, 6, 6, CauseClass.Undecided)]
    [TestCase(Stale, 0, 0, 2, CauseClass.Undecided)]
    [TestCase(Stale, 0, 2, 0, CauseClass.Undecided)]
    [TestCase("node-died", 0, 6, 6, CauseClass.Undecided)]
    [TestCase("unavailable", 0, 6, 6, CauseClass.Undecided)]
    [TestCase("a-checker-of-the-user", 0, 6, 6, CauseClass.Undecided)]
    public void Only_a_wrong_answer_that_both_builds_had_a_chance_to_give_is_seen_once(
        string mechanism, int shown, int runs, int earlierRuns, CauseClass expected) => Assert.That(
        Sort(
            [new Cause(mechanism, "", new Finding(mechanism, ""), 1)],
            [Compare(CauseStatus.Undecided, (shown, runs), (0, earlierRuns))]),
        Is.EqualTo(expected));

    [Test]
    public void One_sighting_on_the_earlier_build_does_not_outrank_an_undecided_comparison() => Assert.That(
        Sort([new Cause(Stale, "", new Finding(Stale, ""), 1)], [Compare(CauseStatus.Undecided, (6, 6), (1, 6))]),
        Is.EqualTo(CauseClass.Undecided));

    [Test]
    public void No_mechanism_that_loses_or_exposes_data_passes_beside_an_old_bug()
    {
        var old = Read("nan-score").Causes.Single(one => CauseSorting.Name(one) == Nan);

        var classes =
            from mechanism in MechanismCatalogue.ByName.Values
            where mechanism.Harm is Harm.LosesData or Harm.ExposesData
            let name = mechanism.Name
            from cause in new[] { old with { Consequences = [name] }, old with { Mechanism = name } }
            from trial in new[] { OnBoth, OnNeither, OnNew }
            select Sort([cause], [trial]);

        Assert.That(classes, Is.Not.Empty.And.All.EqualTo(CauseClass.Grave));
    }

    [TestCase(CauseStatus.New, 1)]
    [TestCase(CauseStatus.Undecided, 1)]
    [TestCase(CauseStatus.Shared, 0)]
    public void The_next_night_must_repeat_what_did_not_pass(CauseStatus status, int open)
    {
        var earlier = status switch { CauseStatus.New => 0, CauseStatus.Shared => 6, _ => 1 };
        var folder = Store("1/1", ["nan-score"], (Nan, Compare(status, (6, 6), (earlier, 6))));
        var baseline = BaselineFile.Read(folder.Root, PlanSample.Faults);
        var other = CampaignSample.Outcome(CampaignSample.Run("other"), Verdict.Valid);
        var campaign = new Campaign("nightly", IsComplete: false, [.. baseline.Open.Runs, other.Run]);

        var skipped = new CampaignResult(campaign, [other]) { Baseline = baseline, Carried = baseline.Open };
        var repeated = new CampaignResult(
            campaign, [other, .. baseline.Open.Runs.Select(run => CampaignSample.Outcome(run, Verdict.Valid))]);

        Assert.That(OpenRuns.Of(skipped).Runs, Has.Length.EqualTo(open));
        Assert.That(skipped.Verdict, Is.EqualTo(open == 0 ? Verdict.Valid : Verdict.Unknown));
        Assert.That((repeated.Verdict, OpenRuns.Of(repeated).Runs.Length), Is.EqualTo((Verdict.Valid, 0)));
    }

    [Test]
    public void A_night_that_failed_before_its_sorting_is_remembered_too()
    {
        StoreUnsorted("1/1", ["nan-score"]);

        Assert.That(OpenRuns.Of(Merge()).Runs.Select(run => run.Name), Is.EqualTo(["nan-score"]));
    }

    [Test]
    public void Failed_lives_and_their_seed_are_kept_until_a_night_passes()
    {
        var run = CampaignSample.Outcome(CampaignSample.Run("a"), Verdict.Valid);
        var passed = new CampaignResult(new("nightly", IsComplete: false, [run.Run]), [run]);
        var lives = new TwinReport("base", "candidate", Seed: 77)
        {
            Differences = [new("lives: lost", [], "", "", "") { Direction = Direction.Broken, Life = "lone, write" }],
            FailedLives = ["pair, join"],
        };
        var open = OpenRuns.Of(passed with { Stages = [new LivesResult(new(lives))] });
        var next = JournalSample.Decide(JournalSample.Pass(new JournalRecord.Carried(open)));
        var (kept, cleared) = (OpenRuns.Of(next with { Incomplete = ["it was interrupted"] }), OpenRuns.Of(next));

        Assert.That(kept.Seed, Is.EqualTo(77));
        Assert.That(kept.Lives, Is.EqualTo(["lone, write", "pair, join"]));
        Assert.That(cleared.Seed, Is.Null);
        Assert.That(cleared.Lives, Is.Empty);
    }

    private static CauseClass Sort(Cause[] sightings, ComparedCause[] trials)
    {
        var (ruling, severity) = CauseSorting.Sort(sightings, trials);
        return new SortedCause(ruling, severity, "", []).Class;
    }

    private static ComparedCause Compare(
        CauseStatus status, (int Shown, int Runs) ours, (int Shown, int Runs) theirs) =>
        new("", status, new(ours.Shown, ours.Runs, 1), new(theirs.Shown, theirs.Runs, 1));

    /// <summary>A violation of consistency is never sorted, so each is read as a wrong answer.</summary>
    private static RunVerdict Read(string name, [CallerFilePath] string thisFile = "")
    {
        var path = Path.Combine(Path.GetDirectoryName(thisFile)!, "Night", $"{name}.json");
        var text = File.ReadAllText(path)
            .Replace("not-linearizable", "redis-incompatible", StringComparison.Ordinal)
            .Replace("stale-read", Stale, StringComparison.Ordinal);
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(text));
        return VerdictFile.Read(file, path);
    }

    private CampaignResult Merge() => JournalSample.Merge(_folder.Path);

    private CampaignFolder Store(string shard, string[] names, params (string Cause, ComparedCause Result)[] trials)
    {
        var results = trials.Select(one => new Retrial(one.Cause, RetrialKind.Repeats, one.Result));
        return StoreUnsorted(shard, names, new JournalRecord.Sorted(new("d9a031d", [.. results])));
    }

    private CampaignFolder StoreUnsorted(string shard, string[] names, params JournalRecord[] more)
    {
        var (part, shared) = (Shard.TryParse(shard)!, new Dictionary<string, string>(StringComparer.Ordinal));
        var store = _folder.At($"shard-{part.Number}");
        var folder = CampaignFolder.Open(store, shared, DateTimeOffset.UnixEpoch);
        var runs = names.Select(name => CampaignSample.Run(name, seed: (ulong)part.Number)).ToList();
        var journal = JournalSample.Begin(new("nightly", IsComplete: false, [.. runs]) { AcceptsKnown = true }, shard);
        foreach (var run in runs)
        {
            var stored = new RunStore(store).Create(run.Name, DateTimeOffset.UnixEpoch);
            AtomicFile.Write(stored.Verdict, file => VerdictFile.Write(Read(run.Name), file));
            journal = journal.With(
                new JournalRecord.RunEnded(run, new(run.Id, Seconds: 60, stored.Root, Error: null), Read(run.Name)));
        }

        JournalSample.Store(folder, journal.With(more).With(JournalSample.End));
        folder.Close();
        return folder;
    }
}

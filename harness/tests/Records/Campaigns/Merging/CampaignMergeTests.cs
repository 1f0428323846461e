using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Stages;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Merging;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CampaignMergeTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private int _stores;

    public void Dispose() => _folder.Dispose();

    [Test]
    public void Shards_that_were_moved_without_their_runs_give_one_verdict()
    {
        Store("1/2", Valid("a"));
        Store("2/2", Valid("b"));

        var result = Merge();

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(result.Final.Select(outcome => outcome.Run.Name), Is.EqualTo(["a", "b"]));
    }

    [TestCase(Verdict.Valid, Verdict.Unknown)]
    [TestCase(Verdict.Invalid, Verdict.Invalid)]
    public void A_missing_shard_makes_it_unknown_unless_there_is_a_violation(Verdict found, Verdict merged)
    {
        Store("1/2", CampaignSample.Outcome(CampaignSample.Run("a"), found));

        var result = JournalSample.Merge(_folder.Path, _folder.At("never-uploaded"));

        using var junit = new MemoryStream();
        JUnitReport.Write(result, junit);
        Assert.That(result.Verdict, Is.EqualTo(merged));
        Assert.That(Encoding.UTF8.GetString(junit.ToArray()), Does.Contain("<error type=\"incomplete\" message=\"shard 2/2 is missing\""));
    }

    [TestCase(false, ExpectedResult = "download ./store/a/19700101T010000.000Z")]
    [TestCase(true, ExpectedResult = "./mine/a/19700101T010000.000Z")]
    public string The_next_command_names_a_run_in_the_store_of_the_merge_or_what_to_download(bool isInStore)
    {
        var shard = Store("1/1", CampaignSample.Outcome(CampaignSample.Run("a"), Verdict.Invalid));
        var merged = _folder.At("mine/campaigns/merged");
        if (isInStore)
            Directory.CreateDirectory(_folder.At("mine/a/19700101T010000.000Z"));
        using var own = new CommandJournal([]);
        var journals = ShardSearch.ReadShards([shard.Root], own, new([], [], []), PlanSample.Faults);

        var result = Ledger.Decide(journals.ConvertAll(journal => RunLocator.RelocateRuns(journal, merged)));

        var (text, command) = new CampaignDocument(result, merged).PortableNext!;
        var hint = text.Contains("unpacked the store of shard 1/1", StringComparison.Ordinal) ? "download " : "";
        return hint + command!.Split(' ')[2];
    }

    [TestCase("1/1")]
    [TestCase("2/2")]
    public void The_summary_names_the_shard_of_a_failure_and_no_path_of_the_merging_machine(string shard)
    {
        Store(shard, CampaignSample.Outcome(CampaignSample.Run("a"), Verdict.Invalid));

        var summary = MarkdownSummary.Of(Merge());

        Assert.That(summary, Does.Match($"Run [^ ]+ in shard {shard}").And.Not.Contain(_folder.Path));
    }

    [TestCase("rows:store", ExpectedResult = Verdict.Valid)]
    [TestCase("known:log", ExpectedResult = Verdict.Unknown)]
    public Verdict A_check_may_be_off_if_any_shard_saw_it_off_on_the_base(string offOnBase)
    {
        var blind = Valid("a") with { Judgement = BaseSightTests.CreateBlind("rows:store") };
        Store("1/2", blind, isGate: false, end: [new JournalRecord.Surveyed(BaseSight.Unasked), JournalSample.End]);
        var sight = new JournalRecord.Surveyed(new([offOnBase], []));
        Store("2/2", Valid("b"), isGate: false, end: [sight, JournalSample.End]);

        return Merge().Verdict;
    }

    [Test]
    public void An_unfinished_shard_makes_it_unknown()
    {
        Store("1/2", Valid("a"));
        Store("2/2", Valid("b"), end: []);

        Assert.That(Merge().Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(Merge().Incomplete, Is.EqualTo(["shard 2/2 did not finish"]));
    }

    [Test]
    public void A_deleted_run_keeps_its_verdict([Values(Verdict.Valid, Verdict.Invalid)] Verdict verdict)
    {
        Store("1/1", CampaignSample.Outcome(CampaignSample.Run("a"), verdict));

        Assert.That(Merge().Verdict, Is.EqualTo(verdict));
    }

    [TestCase(Verdict.Valid, Verdict.Unknown)]
    [TestCase(Verdict.Invalid, Verdict.Invalid)]
    public void A_release_that_has_lost_a_verdict_is_undecided_unless_it_failed(Verdict found, Verdict left)
    {
        var folder = StoreRelease(CampaignSample.Outcome(CampaignSample.Run("a"), found));
        var whole = Merge();
        AtomicFile.Write(folder.Verdict, file => CampaignVerdictFile.Write(whole, file));

        Directory.Delete(Path.Combine(folder.Root, "verdicts"), recursive: true);

        Assert.That((whole.Verdict, Merge().Verdict), Is.EqualTo((found, left)));
    }

    [Test]
    public void A_folder_that_has_lost_its_journal_does_not_pass_as_one_of_a_release()
    {
        var folder = StoreRelease(Valid("a"), hasJournal: true);

        var journals = ShardSearch.Read(folder.Root, PlanSample.Faults);

        Assert.That(Ledger.Decide(journals).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void A_shard_that_was_run_again_keeps_its_violation()
    {
        Store("1/1", Invalid("a", "stale"));
        Store("1/1", Valid("a"));

        Assert.That(Merge().Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [TestCase("1/3", "x", "number of shards (2, 3)")]
    [TestCase("2/2", "y", "differ in their node build")]
    public void Shards_of_different_campaigns_are_refused(string shard, string build, string reason)
    {
        Store("1/2", Valid("a"));
        Store(shard, Valid("b"), build);

        Assert.That(Merge, Throws.TypeOf<StoreException>().With.Message.Contains(reason));
    }

    [TestCase("shard.json")]
    [TestCase("journal-1.jsonl")]
    public void A_damaged_shard_is_refused_with_its_folder(string name)
    {
        var folder = StoreRelease(Valid("a"));
        File.WriteAllText(Path.Combine(folder.Root, name), "{\"version\": 1\n");

        Assert.That(Merge, Throws.TypeOf<StoreException>().With.Message.Contains(folder.Root));
    }

    [TestCase(true, null, Verdict.Valid)]
    [TestCase(false, null, Verdict.Unknown)]
    [TestCase(false, "kill", Verdict.Valid)]
    public void A_fault_that_one_shard_missed_needs_a_witness_or_waiver_in_any_shard(bool isWitnessed, string? waiver, Verdict verdict)
    {
        var other = Valid("b");
        Step[] kill = [PlanSample.Kill("f1", "leader"), PlanSample.End("f1")];
        Store("1/2", Missing(Valid("a"), "kill"));
        Store("2/2", isWitnessed ? other with { Run = other.Run with { Plan = PlanSample.Of(kill) } } : other, waiver: waiver);

        Assert.That(Merge().Verdict, Is.EqualTo(verdict));
    }

    [TestCase("valid", "", Verdict.Valid)]
    [TestCase("invalid", @"a \_value\_ was lost", Verdict.Invalid)]
    public void A_shard_of_the_first_release_is_read_from_its_summary(string verdict, string why, Verdict expected)
    {
        var folder = new CampaignFolder(Directory.CreateDirectory(_folder.At("campaigns/20261201T000000.000Z")).FullName, IsResumed: true);
        File.WriteAllText(folder.Order, """{"campaign":"gate","known-issues":"4f","node process":"9a","runs":"c1","shard":"1/1","suite":"7e"}""");
        var entry = """{"id":"random-120s mixed process seed 4","seconds":9.6,"folder":"/gone/random-120s/1",""";
        File.WriteAllText(folder.RunList, entry + "\"error\":null}\n");
        File.WriteAllText(folder.Markdown, $"| run | verdict | seconds | why |\n| random-120s mixed process seed 4 | {verdict} | 10 | {why} |\n");
        folder.Close();

        var result = Merge();

        Assert.That(result.Verdict, Is.EqualTo(expected));
        Assert.That(result.Final.Single().Run.Id, Is.EqualTo("random-120s mixed process seed 4"));
        Assert.That(CampaignCause.Of(result).Select(cause => cause.Title), Is.EqualTo(why.Length == 0 ? [] : (string[])["a _value_ was lost"]));
    }

    [Test]
    public void A_cause_is_gone_only_if_a_run_that_showed_it_was_repeated_in_full()
    {
        string[] names = ["kept", "fixed", "skipped", "undecided", "missed"];
        foreach (var (index, name) in names.Index())
            Store($"{index + 1}/5", Invalid(name, name));
        var undecided = CampaignSample.Outcome(CampaignSample.Run("undecided"), Verdict.Unknown);

        var result = Compare(_folder.Path, Invalid("other", "kept"), Invalid("kept", "fresh"), Valid("fixed"), undecided, Missing(Valid("missed"), "kill"));

        var change = BaselineChange.Of(result)!;
        Assert.Multiple(() =>
        {
            Assert.That(Signatures(change.New), Is.EqualTo(["fresh"]));
            Assert.That(Signatures(change.StillThere), Is.EqualTo(["kept"]));
            Assert.That(Signatures(change.Gone), Is.EqualTo(["fixed"]));
            Assert.That(Signatures(change.NotRetested), Is.EquivalentTo(["skipped", "undecided", "missed"]));
        });
    }

    [Test]
    public void A_cause_that_was_not_retested_is_not_new_the_night_after()
    {
        var first = Store("1/1", Invalid("a", "stale"));
        using (var second = File.Create(_folder.At("verdict.json")))
            CampaignVerdictFile.Write(Compare(first.Root, Valid("b")), second);

        Assert.That(Signatures(BaselineChange.Of(Compare(_folder.At("verdict.json"), Invalid("a", "stale")))!.StillThere), Is.EqualTo(["stale"]));
        Assert.That(Signatures(BaselineChange.Of(Compare(_folder.At("verdict.json"), Valid("a")))!.Gone), Is.EqualTo(["stale"]));
    }

    [Test]
    public void Races_with_one_signature_stay_different_causes()
    {
        Store("1/3", Race("a", "no fence"));
        Store("2/3", Race("b", "a longer name"));
        Store("3/3", Race("c", "no fence"));

        Assert.That(CampaignCause.Of(Merge()).Select(cause => cause.Runs), Is.EqualTo([2, 1]));

        static CampaignOutcome Race(string name, string diagnosis)
        {
            var outcome = Invalid(name, "stale");
            var cause = outcome.Judgement!.Causes[0];
            cause = cause with { First = cause.First with { Diagnosis = diagnosis } };
            return outcome with { Judgement = outcome.Judgement with { Causes = [cause] } };
        }
    }

    [Test]
    public void An_accepted_cause_hides_no_new_one_with_its_signature_in_a_campaign_or_a_baseline()
    {
        using (var baseline = File.Create(_folder.At("verdict.json")))
            CampaignVerdictFile.Write(Compare(Store("1/1", Known("a")).Root, Known("a")), baseline);
        var result = Compare(_folder.At("verdict.json"), Known("a"), Invalid("b", "stale"), Known("c", "lost"));

        var listed = result with { Campaign = result.Campaign with { KnownIssues = [new("U-07", "link")] } };

        Assert.That(
            CampaignCause.Of(listed).Select(cause => $"{cause.Quickest.Run.Name} {cause.Status}"),
            Is.EqualTo(["b new", "c new", "a still there"]));

        static CampaignOutcome Known(string name, params string[] beyond)
        {
            var judgement = Invalid(name, "stale").Judgement!;
            var cause = judgement.Causes[0] with { Known = "U-07 link", NotAccepted = [.. beyond] };
            return Valid(name) with { Judgement = judgement with { Causes = [cause] } };
        }
    }

    [Test]
    public void A_merged_pull_request_that_lacks_a_run_is_unknown()
    {
        var campaign = new Campaign("pull-request", IsComplete: false, [Valid("a").Run, Valid("b").Run])
        {
            NeedsEveryRun = true,
        };

        Store("1/1", Valid("a"), campaign: campaign);

        Assert.That(Merge().Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void A_bug_that_one_shard_has_confirmed_is_confirmed()
    {
        foreach (var shard in (Shard[])[new(1, 2), new(2, 2)])
        {
            var run = CampaignSample.Run("race", seed: (ulong)shard.Number);
            var campaign = new Campaign("nightly", IsComplete: false, [run])
            {
                KnownIssues = [new("U-1", "link"), new("U-2", "link"), new("U-3", "link")],
                Unconfirmed = [$"U-{shard.Number}", "U-3"],
            };
            Store($"{shard}", Valid("race") with { Run = run }, campaign: campaign);
        }

        Assert.That(Merge().Campaign.Unconfirmed, Is.EqualTo(["U-3"]));
    }

    private static IEnumerable<string> Signatures(ImmutableArray<CauseRecord> causes) => causes.SelectMany(cause => cause.Signatures);

    private static CampaignResult Compare(string baseline, params CampaignOutcome[] outcomes) =>
        new(new Campaign("nightly", IsComplete: false, [.. outcomes.Select(outcome => outcome.Run)]), [.. outcomes])
        {
            Baseline = BaselineFile.Read(baseline, PlanSample.Faults),
        };

    private static CampaignOutcome Valid(string name) => CampaignSample.Outcome(CampaignSample.Run(name), Verdict.Valid);

    private static CampaignOutcome Invalid(string name, string signature)
    {
        var judgement = CampaignSample.Judgement(Verdict.Invalid);
        return Valid(name) with { Judgement = judgement with { Causes = [judgement.Causes[0] with { Signature = signature }] } };
    }

    private static CampaignOutcome Missing(CampaignOutcome outcome, string fault) => outcome with
    {
        Judgement = new RunVerdict([outcome.Judgement!.Results[0] with { NotTested = [new(UntestedReason.NotReached, fault, "no exit")] }]),
    };

    private CampaignResult Merge() => JournalSample.Merge(_folder.Path);

    /// <summary>Stores a shard of one run, without the run's folder.</summary>
    private CampaignFolder Store(
        string shard,
        CampaignOutcome outcome,
        string build = "x",
        string? waiver = null,
        bool isGate = true,
        Campaign? campaign = null,
        JournalRecord[]? end = null)
    {
        var (folder, run) = Open(outcome);
        campaign ??= new Campaign("gate", isGate, [outcome.Run]) { Waivers = Waivers.Parse([waiver ?? ""]) };
        var journal = JournalSample.Begin(campaign, shard, build).With(run);
        JournalSample.Store(folder, journal.With(end ?? [JournalSample.End]));
        return folder;
    }

    /// <summary>Stores the files that a release without a journal wrote.</summary>
    private CampaignFolder StoreRelease(CampaignOutcome outcome, bool hasJournal = false)
    {
        var (folder, run) = Open(outcome);
        CampaignViews.WritePlan(folder, JournalSample.Begin(new("gate", IsComplete: true, [outcome.Run])).Plan!);
        var path = Path.Combine(folder.Root, CampaignViews.Plan);
        var plan = JsonNode.Parse(File.ReadAllText(path))!.AsObject();
        if (!hasJournal)
            plan.Remove(CampaignViews.HasJournal);
        File.WriteAllText(path, plan.ToJsonString());
        CampaignViews.WriteVerdict(folder, run);
        using var list = new Journal<CampaignEntry>(folder.RunList);
        list.Append(run.Entry);
        return folder;
    }

    private (CampaignFolder Folder, JournalRecord.RunEnded Run) Open(CampaignOutcome outcome)
    {
        var (store, time) = (_folder.At($"artifact-{++_stores}/store"), DateTimeOffset.UnixEpoch.AddHours(_stores));
        var folder = CampaignFolder.Open(store, ImmutableDictionary<string, string>.Empty, time);
        var run = new RunStore(store).Create(outcome.Run.Name, time);
        Directory.Delete(run.Root, recursive: true);
        folder.Close();
        var entry = outcome.Entry with { Id = outcome.Run.Id, Folder = run.Root };
        return (folder, new(outcome.Run, entry, outcome.Judgement));
    }
}

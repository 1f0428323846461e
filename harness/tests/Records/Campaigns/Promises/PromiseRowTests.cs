using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workarounds;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Promises;

internal sealed class PromiseRowTests
{
    private const string Id = "exhausted-epoch-refused";

    private static readonly RunVerdict Storage = Counting(Probes.StorageEpochExhausted.Name);
    private static readonly RunVerdict Raft = Counting(Probes.RaftEpochExhausted.Name);

    [Test]
    public void Every_promise_has_evidence_and_can_be_broken()
    {
        var ids = PromiseCatalogue.All.Select(promise => promise.Id).ToList();
        var probed = Probes.All.Select(probe => probe.Promise).Distinct(StringComparer.Ordinal).ToList();

        Assert.That(ids, Is.Unique.And.SupersetOf(probed));
        Assert.That(Probes.All.Select(probe => probe.Name), Is.Unique);
        Assert.That(
            PromiseCatalogue.All.Remove(CostPromises.Overhead).Remove(AnswerPromise.Unchanged).Where(
                one => !probed.Contains(one.Id) && (one.Evidence.IsEmpty || one.BrokenBy.IsEmpty)),
            Is.Empty);
        Assert.That(
            PromiseCatalogue.All.SelectMany(promise => promise.BrokenBy).Select(signature => signature.Split(':')[0])
                .Except(CauseFinder.Mechanisms.Add(Cause.NodeDown), StringComparer.Ordinal),
            Is.Empty);
    }

    [Test]
    public void A_valid_run_without_evidence_keeps_no_promise() => Assert.That(
        PromiseRow.ListAll(Gate(CampaignSample.Judgement(Verdict.Valid))).Select(row => row.Status),
        Is.All.EqualTo(PromiseStatus.NotTested));

    [Test]
    public void A_promise_is_kept_once_all_its_situations_were_checked_in_any_runs()
    {
        var undecided = new RunVerdict([Raft.Results[0] with { Verdict = Verdict.Unknown }]);

        Assert.That(Row(Storage, undecided).Status, Is.EqualTo(PromiseStatus.NotTested));
        Assert.That(Row(Storage, Raft).Status, Is.EqualTo(PromiseStatus.Kept));
        Assert.That(Row(Storage, Raft, Raft).Counts.Select(counter => counter.Count), Is.EqualTo([1, 2]));
    }

    [Test]
    public void A_promise_about_a_fault_needs_a_run_with_that_fault() => Assert.That(
        PromiseRow.ListAll(
            Gate(Counting("reads", "linearizable"))).Single(row => row.Promise.After == "corrupt").Status,
        Is.EqualTo(PromiseStatus.NotTested));

    [Test]
    public void A_new_cause_outweighs_a_known_one_and_both_outweigh_evidence()
    {
        Assert.That(Row(Storage, Raft, Breaking("U-99")).Status, Is.EqualTo(PromiseStatus.Known));
        Assert.That(Row(Storage, Raft, Breaking("U-99"), Breaking(null)).Status, Is.EqualTo(PromiseStatus.Broken));
        Assert.That(
            PromiseRow.ListAll(Gate(Breaking(null))).Count(row => row.Status == PromiseStatus.Broken), Is.EqualTo(1));
    }

    [TestCase("epoch-wraps", ExpectedResult = "")]
    [TestCase("stale-read", ExpectedResult = "")]
    [TestCase("replies-omit-old-keys", ExpectedResult = "admin-answers-true operator-commands")]
    public string A_defect_misses_its_promises_that_the_run_does_not_break(string defect) =>
        string.Join(' ', PromiseSensitivity.FindMissed(defect, CampaignSample.Scenario("s").Plan, Breaking(null)));

    [Test]
    public void An_absent_feature_is_unsupported_and_leaves_the_gate_valid()
    {
        var lacking =
            new RunVerdict([Raft.Results[0] with { NotTested = [new(UntestedReason.NotApplicable, Id, "none")] }]);

        Assert.That(Row(lacking).Status, Is.EqualTo(PromiseStatus.Unsupported));
        Assert.That(Gate(lacking).Verdict, Is.EqualTo(Verdict.Valid));
    }

    [Test]
    public void Every_report_has_the_table_and_keeps_a_nodes_text_as_text()
    {
        var gate = Gate(Breaking(null));
        using var stream = new MemoryStream();
        CampaignVerdictFile.Write(gate, stream);
        using var json = JsonDocument.Parse(stream.ToArray());

        var first = json.RootElement.GetProperty("promises")[0];
        Assert.That($"{first.GetProperty("id")} {first.GetProperty("status")}", Is.EqualTo($"{Id} broken"));
        Assert.That(PromiseReport.FormatPage(gate, "."), Does.Contain("&lt;script").And.Not.Contain("<script"));
        Assert.That(MarkdownSummary.Of(gate), Does.Contain("**broken:**").And.Not.Contain("<script"));
    }

    [Test]
    public void Workarounds_and_shipped_issues_name_existing_promises()
    {
        Assert.That(Workaround.All.Where(name => MaskedPromises.List(name).IsEmpty), Is.Empty);
        Assert.That(Workaround.All.SelectMany(one => MaskedPromises.List(one)).Except(PromiseCatalogue.Ids), Is.Empty);
        Assert.That(() => IssuePromises.CheckNames(KnownIssueFile.ReadShipped(), "shipped"), Throws.Nothing);
        Assert.That(
            () => IssuePromises.CheckNames([new("X", "") { Breaks = ["nonces-uniqe"] }], "mine"),
            Throws.Exception.Message.Contains("nonces-unique"));
    }

    [TestCase(Workaround.RebuildSidecar, ExpectedResult = "not tested")]
    [TestCase(Workaround.WaitForRegistration, ExpectedResult = "kept")]
    public string Only_a_workaround_that_touches_a_promise_discounts_a_run(string name) =>
        Find("nonces-unique", Gate(Counting("nonces", "nonces") with { Workarounds = [new(name, "X", 1, 0)] })).Label;

    [TestCase(UntestedReason.Unsupported, "raft-envelope", false)]
    [TestCase(UntestedReason.Avoided, "raft-envelope", false)]
    [TestCase(UntestedReason.Quarantined, "envelopes", false)]
    [TestCase(UntestedReason.Quarantined, "bank", true)]
    [TestCase(UntestedReason.Avoided, "SCAN", true)]
    public void A_run_that_left_out_the_subject_is_no_evidence(UntestedReason reason, string name, bool counts)
    {
        var (entries, scan) = (Counting("opened-entries", "envelopes").Results[0], Counting("canaries", "canary-scan"));
        var partial = new RunVerdict([entries with { NotTested = [new(reason, name, "")] }, .. scan.Results]);

        var row = Find("log-encrypted", Gate(partial, scan, new([entries, .. scan.Results])));

        Assert.That(Find("log-encrypted", Gate(partial)).IsKept, Is.EqualTo(counts));
        Assert.That((row.Status, row.Runs.Length), Is.EqualTo((PromiseStatus.Limited, counts ? 2 : 1)));
    }

    [Test]
    public void A_sidecar_that_the_suite_repaired_is_no_evidence()
    {
        var sidecars = Counting("sidecars", "sidecars");
        var repaired = new RunVerdict([.. sidecars.Results, .. Counting("tampered-starts", "refusals").Results]);

        Assert.That(Find("sidecars-agree", Gate(sidecars)).IsKept);
        Assert.That(Find("sidecars-agree", Gate(repaired)).Why, Does.Contain("repaired"));
    }

    [Test]
    public void A_listed_issue_breaks_its_promises_without_showing()
    {
        var gate = Gate(Storage, Raft);
        KnownIssue[] issues =
        [
            new("named", "") { Breaks = [Id] },
            new("implied", "") { Signature = [$"promise-broken: {Id}"] },
            new("unrelated", "") { Signature = ["node-down: panic"] },
        ];

        var rows = PromiseRow.ListAll(gate with { Campaign = IssuePromises.Apply(gate.Campaign, issues) });

        Assert.That(rows.Single(row => row.IsBroken).Issues, Is.EqualTo(["named", "implied"]));
    }

    [TestCase("nonce-reused", "pause", ExpectedResult = """["nonces-unique"]""")]
    [TestCase("node-down: panic", "kill", ExpectedResult = """["survives-crash"]""")]
    [TestCase("node-down: panic", "pause", ExpectedResult = "[]")]
    public string A_draft_names_the_promises_that_its_cause_broke(string signature, string fault)
    {
        var cause = Breaking(null).Causes[0] with { Parts = [new(signature, "checker", 1)] };
        var began = new RunEvent(1, RunEventKind.FaultBegin, fault, ["n1"], null);

        return IssuePromises.AddToDraft([], [new(cause, [began])])["breaks"]!.ToJsonString();
    }

    [TestCase(Id, Verdict.Valid)]
    [TestCase("no-leaks", Verdict.Unknown)]
    [TestCase("writes-resume", Verdict.Invalid)]
    public void A_required_promise_decides_the_verdict(string required, Verdict expected)
    {
        var gate = Gate(Storage, Raft);
        gate = gate with { Campaign = gate.Campaign with { KnownIssues = KnownIssueFile.ReadShipped() } };
        var strict = gate with { Campaign = gate.Campaign with { RequiredPromises = [required] } };
        using var junit = new MemoryStream();
        JUnitReport.Write(strict, junit);

        Assert.That((gate.Verdict, strict.Verdict), Is.EqualTo((Verdict.Valid, expected)));
        Assert.That(CampaignHeadline.Of(strict).Split(';')[0].Contains(required), Is.EqualTo(required != Id));
        Assert.That(
            Encoding.UTF8.GetString(junit.ToArray()).Contains(" message="), Is.EqualTo(expected != Verdict.Valid));
    }

    [Test]
    public void A_merge_keeps_the_required_promises_and_what_issues_break()
    {
        using var store = new TestFolder();
        var nothing = ImmutableDictionary<string, string>.Empty;
        var campaign = Gate(Storage).Campaign with
        {
            RequiredPromises = ["nonces-unique"],
            KnownIssues = [new("X", "") { Signature = ["nonce-reused"] }],
        };
        JournalSample.Store(CampaignFolder.Open(store.Path, nothing, default), JournalSample.Begin(campaign));

        Assert.That(PromiseRow.ListUnmet(JournalSample.Merge(store.Path)).Single().Issues, Is.EqualTo(["X"]));
    }

    [Test]
    public void A_promise_that_changed_since_the_baseline_is_listed()
    {
        using var folder = new TestFolder();
        using (var file = File.Create(folder.At("verdict.json")))
            CampaignVerdictFile.Write(Gate(Storage, Raft), file);

        var result = Gate(Breaking(null)) with { Baseline = BaselineFile.Read(folder.At("verdict.json"), []) };

        Assert.That(
            PromiseChange.ListAll(result).Single(),
            Is.EqualTo(new PromiseChange(Id, PromiseStatus.Kept, PromiseStatus.Broken)));
    }

    [Test]
    public void Two_attempts_of_a_run_count_as_one_run()
    {
        var gate = Gate(Storage, Raft);
        var again = gate.Outcomes[0] with { Entry = gate.Outcomes[0].Entry with { Folder = "again" } };

        Assert.That(Find(Id, new CampaignResult(gate.Campaign, gate.Outcomes.Add(again))).Runs, Has.Length.EqualTo(2));
    }

    private static PromiseRow Find(string id, CampaignResult result) =>
        PromiseRow.ListAll(result).Single(row => row.Promise.Id == id);

    private static RunVerdict Counting(string counter, string checker = ProbeChecker.Title) =>
        new([new CheckResult(
            checker, Verdict.Valid, [], ImmutableSortedDictionary<string, long>.Empty.Add(counter, 1))]);

    private static RunVerdict Breaking(string? known)
    {
        var verdict = CampaignSample.Judgement(Verdict.Invalid, "<script>");
        CausePart part = new($"{ProbeChecker.Broken}: {Id}", ProbeChecker.Title, 1);
        return verdict with { Causes = [verdict.Causes[0] with { Known = known, Parts = [part] }] };
    }

    private static PromiseRow Row(params RunVerdict[] verdicts) => Find(Id, Gate(verdicts));

    /// <summary>The verdicts pass through their stored form, as they do when shards are merged.</summary>
    private static CampaignResult Gate(params RunVerdict[] verdicts)
    {
        var outcomes = verdicts.Select((verdict, number) =>
        {
            using var stream = new MemoryStream();
            VerdictFile.Write(verdict, stream);
            stream.Position = 0;
            var outcome = CampaignSample.Outcome(CampaignSample.Scenario($"s{number}"), Verdict.Valid);
            return outcome with { Judgement = VerdictFile.Read(stream, "verdict.json") };
        }).ToImmutableArray();
        return new CampaignResult(
            new Campaign("gate", IsComplete: true, [.. outcomes.Select(one => one.Run)]), outcomes);
    }
}

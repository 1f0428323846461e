using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Promises;

public sealed class PromiseRowTests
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
            PromiseCatalogue.All.Remove(CostPromises.Overhead).Where(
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
        Assert.That(MarkdownSummary.Of(gate), Does.Contain("| broken |").And.Not.Contain("<script"));
    }

    private static RunVerdict Counting(string counter, string checker = ProbeChecker.Title) =>
        new([new CheckResult(
            checker, Verdict.Valid, [], ImmutableSortedDictionary<string, long>.Empty.Add(counter, 1))]);

    private static RunVerdict Breaking(string? known)
    {
        var verdict = CampaignSample.Judgement(Verdict.Invalid, "<script>");
        CausePart part = new($"{ProbeChecker.Broken}: {Id}", ProbeChecker.Title, 1);
        return verdict with { Causes = [verdict.Causes[0] with { Known = known, Parts = [part] }] };
    }

    private static PromiseRow Row(params RunVerdict[] verdicts) =>
        PromiseRow.ListAll(Gate(verdicts)).Single(row => row.Promise.Id == Id);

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

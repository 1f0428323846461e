using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>What the checker counts, and what it says when it saw too little to judge.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class EnvelopeControlTests
{
    private const string NoRow = "positive control not found: phase 1 was reached, but no encrypted row could be decrypted on any disk";
    private const string NoEntry = "positive control not found: phase 2 was reached, but no encrypted log entry could be decrypted on any disk";
    private const string NoValue = "positive control not found: no store has a row for any key that clients wrote, so no values were compared";
    private readonly ForgedCluster _cluster = new();

    [Test]
    public void The_result_counts_everything_that_was_checked()
    {
        _cluster["n2"].Snapshots[ForgedCluster.LastSnapshot].Add(Sealer.Tombstone("!redis|str|gone", 7));

        var result = Check();

        Assert.That((result.Checker, result.Verdict), Is.EqualTo(("envelopes", Verdict.Valid)));
        Assert.That(result.Looked, Is.EqualTo(new Dictionary<string, long>
        {
            ["clear-entries"] = 66,
            ["clear-rows"] = 60,
            ["keys"] = 4,
            ["newest-values-compared"] = 180,
            ["opened-entries"] = 66,
            ["opened-entries-key-2"] = 36,
            ["opened-entries-key-4"] = 30,
            ["opened-rows"] = 120,
            ["opened-rows-key-1"] = 90,
            ["opened-rows-key-3"] = 30,
            ["row-files"] = 6,
            ["rows"] = 247,
            ["sealed-entries"] = 66,
            ["sealed-rows"] = 120,
            ["snapshot-headers"] = 6,
            ["tombstones"] = 1,
            ["values-compared"] = 180,
            ["versions-booked"] = 180,
            ["wal-entries"] = 132,
            ["wal-files"] = 3,
        }));
    }

    [Test]
    public void A_disk_without_rows_or_a_log_is_inconclusive()
    {
        _cluster["n2"].Snapshots.Clear();
        _cluster["n2"].Log.Clear();

        var found = Check().Findings.Single(finding => finding.Kind == "nothing-read");

        Assert.That(found.Message, Does.Contain("n2").And.Contain("no store rows").And.Contain("no Raft log"));
        Assert.That((found.Node, found.Capture, found.IsDoubt), Is.EqualTo(("n2", "final", true)));
    }

    /// <summary>A log alone, or a store alone, is something to judge.</summary>
    [TestCase(false)]
    [TestCase(true)]
    public void A_disk_with_only_rows_or_only_a_log_is_not_reported_as_empty(bool isLog)
    {
        if (isLog)
            _cluster["n2"].Snapshots.Clear();
        else
            _cluster["n2"].Log.Clear();

        Assert.That(Check().Findings.Select(finding => finding.Kind), Has.None.EqualTo("nothing-read"));
    }

    [Test]
    public void Missing_encrypted_rows_and_entries_are_reported_except_in_phase_0()
    {
        foreach (var node in _cluster.Nodes)
        {
            node.Snapshots.Remove(ForgedCluster.LastSnapshot);
            node.Snapshots[ForgedCluster.FirstSnapshot].RemoveAll(row => row.Value is [2, ..]);
            node.Log.RemoveAll(entry => entry.Index > ForgedCluster.RaftCutover);
        }

        Assert.That(Messages(Check()), Is.EqualTo(new[] { NoRow, NoEntry }));
        Assert.That(Messages(Check(Phase.Phase0)), Is.Empty);
    }

    [TestCase(CanaryType.Text, true)]
    [TestCase(CanaryType.ListItem, false)]
    public void Finding_no_client_value_on_disk_is_inconclusive_depending_on_its_type(string type, bool isDoubt)
    {
        _cluster.Canaries.Clear();
        _cluster.Canaries.Add(new Canary(Phase.Phase0, "elsewhere", _cluster.Bytes(40), Acked: false) { Type = type });

        Assert.That(Messages(Check()), Is.EqualTo(isDoubt ? [NoValue] : Array.Empty<string>()));
    }

    [Test]
    public void A_key_that_cannot_be_unwrapped_is_reported_with_the_affected_file()
    {
        var findings =
            new EnvelopeChecker().Check(_cluster.Run() with { Kek = default }, CancellationToken.None).Findings
            .Where(finding => finding is { Kind: "key-not-known", Node: "n2", File: not null })
            .ToList();

        Assert.That(findings, Has.All.Property(nameof(Finding.Capture)).EqualTo("final").And.All.Property(nameof(Finding.IsDoubt)).True);
        Assert.That(findings.Select(finding => (finding.Message, finding.File)), Does.Contain(
            ("rows of n2 are encrypted with key 1, which cannot be unwrapped from the available sidecars", "data/n2/fsm-snap/0000000000000096.fsm")));
        Assert.That(findings.Select(finding => (finding.Message, finding.File)), Does.Contain(
            ("entries in the Raft log of n2 are encrypted with key 2, which cannot be unwrapped from the available sidecars", "data/n2/wal/0000000000000000-0000000000000000.wal")));
    }

    [Test]
    public void Disks_without_a_store_have_no_values_to_compare()
    {
        foreach (var node in _cluster.Nodes)
            node.Snapshots.Clear();

        Assert.That(Messages(Check()), Has.None.EqualTo(NoValue));
    }

    [TestCase(false)]
    [TestCase(true)]
    public void A_cancelled_envelope_check_throws(bool hasStores)
    {
        foreach (var node in _cluster.Nodes.Where(_ => !hasStores))
            node.Snapshots.Clear();

        Assert.That(() => new EnvelopeChecker().Check(_cluster.Run(), new CancellationToken(canceled: true)), Throws.InstanceOf<OperationCanceledException>());
    }

    private static IEnumerable<string> Messages(CheckResult result) => result.Findings.Select(finding => finding.Message);

    private CheckResult Check(params string[] phases) =>
        new EnvelopeChecker().Check(_cluster.Run() is var run && phases.Length == 0 ? run : run with { PhasesReached = [.. phases] }, CancellationToken.None);
}

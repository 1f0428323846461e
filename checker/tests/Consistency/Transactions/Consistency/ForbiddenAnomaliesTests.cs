using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Consistency;

[TestFixture]
internal sealed class ForbiddenAnomaliesTests
{
    [TestCase("read-committed", true, false, CommitRule.Snapshot)]
    [TestCase("read-atomic", true, true, CommitRule.Snapshot)]
    [TestCase("cursor-stability", false, true, CommitRule.Snapshot)]
    [TestCase("update-serializable", false, true, CommitRule.Serial)]
    [TestCase("snapshot-isolation", true, true, CommitRule.Snapshot)]
    [TestCase("serializable", true, true, CommitRule.Serial)]
    public void Each_consistency_model_declares_its_decision_procedure(string consistency, bool isDecided, bool needsMore, CommitRule sufficient)
    {
        var forbidden = InTurn.ForbiddenBy(consistency);

        Assert.That((forbidden.IsDecided, forbidden.NeedsMoreThanCycles, forbidden.Sufficient), Is.EqualTo((isDecided, needsMore, sufficient)));
    }

    [TestCase("G-single-item", false, CommitRule.Snapshot)]
    [TestCase("G2-item", true, CommitRule.Serial)]
    public void An_extra_forbidden_anomaly_is_decided_only_if_it_requires_a_single_order(string anomaly, bool isDecided, CommitRule sufficient)
    {
        var forbidden = new ForbiddenAnomalies(ConsistencyModels.Find("read-committed")!, new TransactionOptions { Anomalies = [anomaly] });

        Assert.That((forbidden.IsDecided, forbidden.Sufficient), Is.EqualTo((isDecided, sufficient)));
    }

    [TestCase("prefix", "long-fork")]
    [TestCase("snapshot-isolation", "G-nonadjacent-item")]
    [TestCase("strong-session-snapshot-isolation", "G-nonadjacent-item-process")]
    [TestCase("strict-serializable", "G2-item-realtime")]
    public void A_missing_commit_order_maps_to_the_defining_anomaly_of_the_model(string consistency, string expected) =>
        Assert.That(InTurn.ForbiddenBy(consistency).FallbackAnomaly, Is.EqualTo(expected));
}

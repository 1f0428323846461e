using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class MomentsTests
{
    [Test]
    public void A_serial_transaction_has_one_moment_less_than_others() =>
        Assert.That(new[] { CommitRule.Serial, CommitRule.Snapshot }.Select(rule => new Moments(5, rule, infersMissed: false).NodeCount), Is.EqualTo(new[] { 10, 15 }));

    [Test]
    public void Under_snapshots_an_inferred_dependency_leads_from_a_commit_to_a_read([Values] bool infersMissed)
    {
        var moments = new Moments(2, CommitRule.Snapshot, infersMissed);
        Assert.That(moments.Of(0, 1, DependencyKind.Inferred), Is.EqualTo((moments.Commit(0), moments.Read(1))));
    }

    [Test]
    public void Under_prefixes_an_inferred_edge_leads_to_a_commit_from_a_read_or_an_earlier_commit([Values] bool infersMissed)
    {
        var moments = new Moments(2, CommitRule.Prefix, infersMissed);
        Assert.That(moments.Of(0, 1, DependencyKind.Inferred), Is.EqualTo((infersMissed ? moments.Read(0) : moments.Commit(0), moments.Commit(1))));
    }
}

using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Execution;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Execution;

internal sealed class RaftTrackerTests
{
    [Test]
    public void An_election_is_reported_once_and_a_deposed_leader_is_ignored()
    {
        var seen = Track(("n1", Leader(1)), ("n2", Follower(5)), ("n1", null), ("n1", null), ("n2", Leader(2)), ("n1", Leader(1)), ("n2", Leader(2)));

        Assert.That(seen, Is.EqualTo(new[] { "LeaderFound n1", "LeaderLost n2", "LeaderElected n2" }));
    }

    [Test]
    public void A_node_that_fell_behind_the_compacted_log_while_it_was_down_gets_a_snapshot()
    {
        var seen = Track(("n2", Follower(50)), ("n1", Leader(1, snapshot: 200)), ("n2", null), ("n2", Follower(50)), ("n2", Follower(50)), ("n2", Follower(210, 200)));

        Assert.That(seen, Is.EqualTo(new[] { "LeaderFound n1", "SnapshotDue n2", "SnapshotInstalled n2" }));
    }

    [Test]
    public void A_follower_within_the_retained_entries_takes_its_own_snapshot()
    {
        var seen = Track(("n1", Leader(1, snapshot: 200)), ("n2", Follower(190)), ("n2", Follower(210, 200)));

        Assert.That(seen, Is.EqualTo(new[] { "LeaderFound n1" }));
    }

    private static LogPosition Leader(ulong term, ulong snapshot = 0) => new(300, 300) { Leads = true, Term = term, Logged = 300, Snapshot = snapshot };

    private static LogPosition Follower(ulong logged, ulong snapshot = 0) => new(logged, logged) { Follows = true, Logged = logged, Snapshot = snapshot };

    private static List<string> Track(params (string Node, LogPosition? Position)[] samples)
    {
        var tracker = new RaftTracker(retained: 16);
        return [.. samples.SelectMany(sample => tracker.Add(sample.Node, sample.Position)).Select(found => $"{found.Seen.Change} {found.Node}")];
    }
}

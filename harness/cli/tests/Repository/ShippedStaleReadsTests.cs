using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>
/// n3 is cut off from 10 to 20 s, and n1 leads from 12 s. A key gets the values 1 and 2 before that, and 3 meanwhile.
/// </summary>
internal sealed class ShippedStaleReadsTests
{
    private const long Second = 1_000_000_000;

    [TestCase("n3", "GetQueueAttributes", "n3", 19, 2, ExpectedResult = "U-82")]
    [TestCase("n3", "DescribeTable", "n3", 21, 2, ExpectedResult = "U-82")]
    [TestCase("n3", "GetQueueAttributes", "n3", 19, 1, ExpectedResult = null)]
    [TestCase("n3", "GetQueueAttributes", "n3", 26, 2, ExpectedResult = null)]
    [TestCase("n3", "GetQueueAttributes", "n2", 19, 2, ExpectedResult = null)]
    [TestCase("n1", "GetQueueAttributes", "n3", 19, 2, ExpectedResult = null)]
    [TestCase("n3", "GetItem", "n3", 19, 2, ExpectedResult = null)]
    public string? A_deposed_leader_may_be_stale_only_where_it_checks_no_lease(
        string leader, string command, string node, int second, int value) =>
        FindIssue(command, (second, node, "read", value), Observe(0, leader, RaftChange.LeaderFound));

    [TestCase("n3", "GetObject", 19, 2, ExpectedResult = "U-121")]
    [TestCase("n3", "HeadObject", 22, 2, ExpectedResult = "U-121")]
    [TestCase("n3", "GetObject", 19, 1, ExpectedResult = null)]
    [TestCase("n3", "GetObject", 24, 2, ExpectedResult = null)]
    [TestCase("n2", "GetObject", 22, 2, ExpectedResult = null)]
    [TestCase("n3", "ListObjectsV2", 19, 2, ExpectedResult = null)]
    public string? A_follower_may_serve_old_objects_only_while_it_is_seen_to_lag(
        string lagging, string command, int second, int value) => FindIssue(
        command,
        (second, "n3", "read", value),
        Observe(0, "n1", RaftChange.LeaderFound),
        Observe(21, lagging, RaftChange.SnapshotDue),
        Observe(23, lagging, RaftChange.SnapshotInstalled));

    private static RunEvent Observe(int second, string node, RaftChange change) =>
        new(second * Second, RaftObserved.Kind, "", [node], null) { Data = new RaftObserved(change, 1) };

    private static string? FindIssue(
        string command, (int Second, string Node, string Function, int Value) read, params RunEvent[] seen)
    {
        RunEvent[] events =
        [
            .. seen,
            new(10 * Second, RunEventKind.FaultBegin, "partition-leader", ["n3"], null) { Data = new FaultBegan("f") },
            Observe(12, "n1", RaftChange.LeaderElected),
            new(20 * Second, RunEventKind.FaultEnd, "partition-leader", ["n3"], null)
            {
                Data = new FaultEnded("f", null),
            },
        ];
        (int Second, string Node, string Function, int Value)[] calls =
            [(1, "n1", "write", 1), (2, "n1", "write", 2), (15, "n1", "write", 3), read];
        var history = calls.SelectMany(call => new[] { call, call }).Select((call, index) => new Operation
        {
            Index = index,
            Time = (call.Second * Second) + index,
            Process = index / 2,
            Type = index % 2 == 0 ? OperationType.Invoke : OperationType.Ok,
            Function = call.Function,
            Key = "k",
            Node = call.Node,
            Value = call.Value,
        });
        var run = new RunRecord
        {
            History = new([.. history]),
            Nodes = ["n1", "n2", "n3"],
            Timeline = [.. events.OrderBy(one => one.Time)],
        };
        var issues = KnownIssueFile.ReadShipped()
            .Select(one => new ExplainedIssue(one.Id, one.Id, [.. one.Explanations.OfType<StaleReadsExplanation>()]));
        var again = new SecondCheck(run, (_, corrected) => Check(corrected))
        {
            RequestOf = sent => ClientRequest.Of(sent) with { Commands = [command] },
        };
        return again.Apply(new RunVerdict([Check(run)]), [.. issues], CancellationToken.None).Causes[0].Known;

        static CheckResult Check(RunRecord run) => new LinearizabilityChecker().Check(run, CancellationToken.None);
    }
}

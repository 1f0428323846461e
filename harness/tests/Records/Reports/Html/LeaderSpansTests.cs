using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Records.Reports.Html;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal class LeaderSpansTests
{
    [TestCase("2026/12/17 15:23:{0} raft: leads term {1}", "2026/12/17 15:23:{0} raft: lost the lead of term {1}")]
    [TestCase("raft2026/12/17 15:23:{0} INFO: 8b37 became leader at term {1}", "raft2026/12/17 15:23:{0} INFO: 8b37 became follower at term {1}")]
    public void Leader_spans_follow_the_log_lines_for_winning_and_losing_leadership(string won, string lost)
    {
        string[] log = ["2026/12/17 15:23:05 starts", string.Format(null, won, "09", 2), string.Format(null, lost, "12", 2), string.Format(null, won, "20", 4)];

        Assert.That(Of(log), Is.EqualTo(new[] { Lead(5, 8, 2), Lead(16, null, 4) }));
    }

    [Test]
    public void A_kill_ends_the_leader_span() => Assert.That(
        Of(["2026/12/17 15:23:05 starts", "2026/12/17 15:23:09 raft: leads term 2"], new NodeSpan("n1", NodeSpanState.Down, 6.5, 8, "kill")), Is.EqualTo(new[] { Lead(5, 6.5, 2) }));

    [Test]
    public void Without_logs_there_are_no_leader_spans() => Assert.That(Of([]), Is.Empty);

    private static NodeSpan Lead(double from, double? to, int term) => new("n1", NodeSpanState.Leader, from, to, $"leader of term {term}");

    private IEnumerable<NodeSpan> Of(string[] log, params NodeSpan[] troubles) => LeaderSpans.Of(
        new StoredRun
        {
            Folder = new RunFolder("somewhere"),
            Plan = PlanSample.Of(),
            History = new History([]),
            TornHistory = false,
            Timeline = [PageTimeline.At(1, RunEventKind.NodeStart, StartReason.First, "n1", StartOutcome.Ready)],
            Disks = [new DiskImage("n1", "final", [new DiskFile("node.log", 1, () => new MemoryStream(Encoding.UTF8.GetBytes(string.Join('\n', log))))])],
            Kek = default,
        },
        troubles);
}

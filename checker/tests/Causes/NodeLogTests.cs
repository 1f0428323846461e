using System.Text;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

internal sealed class NodeLogTests
{
    private const long Second = 1_000_000_000;

    [Test]
    public void Lines_are_timed_from_the_first_start_of_their_node()
    {
        var file = DiskFile.Of("node.log", "hi\n2026/12/01 23:59:59 a\nraft2026/12/02 00:00:01 b\n2026/13/02 00:00:05 c\nat 2026/12/02 00:00:09"u8.ToArray());
        var start = new RunEvent(5 * Second, RunEventKind.NodeStart, StartReason.First, ["n1"], null);

        var lines = new NodeLog("n1", file, [start with { Time = 0, Nodes = ["n2"] }, start with { Time = 1, Name = StartReason.Restart }, start]).Read().ToList();

        Assert.That(lines.Select(line => line.Offset), Is.EqualTo(new long[] { 0, 3, 25, 51, 73 }));
        Assert.That(lines.Select(line => line.Time / Second), Is.EqualTo(new long?[] { null, 5, 7, 7, 7 }));
        Assert.That(new NodeLog("n1", file, []).Read().Select(line => line.Time), Has.All.Null);
    }

    /// <summary>The cluster is made at 3 s, which is 08:21:47.5 UTC. The node is ready at 20 s.</summary>
    [TestCase("2026/12/28 08:21:48", ExpectedResult = 4.5)]
    [TestCase("2026/12/28 08:21:47", ExpectedResult = 3.5)]
    [TestCase("2026/12/28 08:22:04", ExpectedResult = 20.5)]
    [TestCase("2026/12/28 14:06:48", ExpectedResult = 4.5)]
    [TestCase("2026/12/27 22:21:48", ExpectedResult = 4.5)]
    [TestCase("2026/12/28 08:21:46", ExpectedResult = 20)]
    [TestCase("2026/12/28 08:22:05", ExpectedResult = 20)]
    public double? The_wall_clock_places_a_log_in_any_time_zone_unless_the_node_disagrees(string stamp)
    {
        var clock = new TimeOfDay(new DateTimeOffset(2026, 12, 28, 8, 21, 47, 500, TimeSpan.Zero));
        var made = RunEvent.Of(3 * Second, RunEventKind.Note, RunNote.ClusterMade, [], clock);
        var ready = new RunEvent(20 * Second, RunEventKind.NodeStart, StartReason.First, ["n1"], null);
        var file = DiskFile.Of("node.log", Encoding.ASCII.GetBytes($"{stamp} starting"));

        return new NodeLog("n1", file, [made, ready]).Read().Single().Time / (double)Second;
    }

    [Test]
    public void A_log_that_cannot_be_read_has_no_lines()
    {
        Func<Stream>[] ways = [() => throw new IOException(), () => throw new UnauthorizedAccessException(), () => new Unreadable()];
        Assert.That(ways.SelectMany(open => new NodeLog("n1", new DiskFile("node.log", 1, open), []).Read()), Is.Empty);
    }

    private sealed class Unreadable : ReadOnlyStream
    {
        public override int Read(Span<byte> buffer) => throw new IOException();
    }
}

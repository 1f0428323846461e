using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal class SilentHaltsTests
{
    private static readonly Cause Halt = new(Cause.NodeHalted, "a node halted for good", new Finding("halted", "n3 halted") { Node = "n3" }, 5) { Time = 4_000_000_000 };

    [Test]
    public void A_silently_halted_node_stays_halted_until_its_next_start()
    {
        RunEvent[] timeline =
        [
            PageTimeline.At(3, RunEventKind.NodeStart, "restart", "n3"),
            PageTimeline.At(6, RunEventKind.NodeStart, "restart", "n1"),
            PageTimeline.At(7, RunEventKind.NodeStart, "restart", "n3"),
        ];

        Assert.That(SilentHalts.Of([.. timeline], [Halt]), Is.EqualTo(new[] { new NodeSpan("n3", NodeSpanState.Halted, 4, 7, "halted") }));
        Assert.That(SilentHalts.Of([.. timeline[..1]], [Halt]).Single().To, Is.Null);
    }

    [Test]
    public void Other_causes_halt_no_node() => Assert.That(SilentHalts.Of([], [Halt with { Mechanism = "write-lost" }, Halt with { Time = null }]), Is.Empty);
}

using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Records.Archives;

namespace Elastickv.Jepsen.Harness.Tests.Records.Archives;

internal class PhaseSpeedsTests
{
    private const long Second = 1_000_000_000;

    private static readonly RunEvent[] Timeline =
    [
        new(2 * Second, RunEventKind.Phase, Phase.Phase0, [], null),
        new(4 * Second, RunEventKind.Phase, Phase.Bootstrapped, [], null),
        new(9 * Second, RunEventKind.Healed, "healed", [], null),
    ];

    [Test]
    public void An_operation_counts_to_the_phase_in_which_it_was_invoked()
    {
        var history = new History(
        [
            Event(0, 1, OperationType.Invoke), Event(1, 1.5, OperationType.Fail),
            Event(2, 3, OperationType.Invoke), Event(3, 5, OperationType.Ok),
            Event(4, 6, OperationType.Invoke), Event(5, 6.010, OperationType.Ok),
            Event(6, 7, OperationType.Invoke), Event(7, 7.030, OperationType.Ok),
            Event(8, 10, OperationType.Invoke), Event(9, 12, OperationType.Info),
        ]);

        Assert.That(PhaseSpeeds.Of([.. Timeline], history), Is.EqualTo(new[]
        {
            new PhaseSpeed("start", "read", 2) { Ok = 0, Failed = 1, Info = 0 },
            new PhaseSpeed("phase0", "read", 2) { Ok = 1, Failed = 0, Info = 0, Median = 2000, Percentile95 = 2000, Percentile99 = 2000, Maximum = 2000 },
            new PhaseSpeed("bootstrapped", "read", 5) { Ok = 2, Failed = 0, Info = 0, Median = 10, Percentile95 = 30, Percentile99 = 30, Maximum = 30 },
            new PhaseSpeed("healed", "read", 3) { Ok = 0, Failed = 0, Info = 1 },
        }));
    }

    [Test]
    public void A_history_that_cannot_be_paired_has_no_speeds() =>
        Assert.That(PhaseSpeeds.Of([], new History([Event(0, 1, OperationType.Invoke), Event(1, 2, OperationType.Invoke)])), Is.Empty);

    private static Operation Event(int index, double seconds, OperationType type) =>
        new() { Index = index, Time = (long)Math.Round(seconds * Second), Process = 0, Type = type, Function = "read", Key = "r1" };
}

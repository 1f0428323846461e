using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

internal sealed class PrecedentTests
{
    [TestCase(0, null)]
    [TestCase(1, "kill n1 (since 1.0 s)")]
    [TestCase(2, "kill n1 (since 1.0 s)")]
    [TestCase(3, "kill n1 (over at 2.0 s)")]
    [TestCase(5, "kill n2 (over at 4.0 s)")]
    [TestCase(7, "kill n3 (since 6.0 s)")]
    public void A_fault_is_under_way_from_its_beginning_to_its_end(int second, string? expected) =>
        Assert.That(At(second, Begin(1, 1), End(2, 1), Begin(4, 2), End(4, 2), Begin(6, 3)), Is.EqualTo(expected));

    [Test]
    public void A_fault_is_not_ended_by_another_fault_with_the_same_name() =>
        Assert.That(At(4, Begin(1, 1), Begin(2, 2), End(3, 1), End(5, 2)), Is.EqualTo("kill n2 (since 2.0 s)"));

    private static string? At(int second, params RunEvent[] timeline) => Precedent.Of([.. timeline], second * 1_000_000_000L);

    private static RunEvent Begin(int second, int fault) => new(second * 1_000_000_000L, RunEventKind.FaultBegin, "kill", [$"n{fault}"], $"f{fault}");

    private static RunEvent End(int second, int fault) => Begin(second, fault) with { Kind = RunEventKind.FaultEnd, Detail = $"f{fault}: started again" };
}

using Elastickv.Jepsen.Checker.Consistency.Models;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.Lifetimes;

internal sealed class NodeClocksTests
{
    [TestCase("read @0-0", null, "no-times: The history has no timestamps, so lifetimes cannot be checked.")]
    [TestCase("read @1-2", 2, "clocks-set: A node's clock was changed before any time-dependent result was observed.")]
    [TestCase("read 7 @1-2", null, "clocks-unknown: There is no timeline.jsonl next to the history, so the check assumes that no node's clock was changed.")]
    [TestCase("read @1-2", 3, null)]
    [TestCase("read @1-2", null, null)]
    public void Clock_uncertainty_is_reported_only_when_it_affects_the_result(string history, int? until, string? expected)
    {
        var result = CallScript.Check("expiry", history, new CheckRequest { ClocksUntil = until * CallScript.Millisecond });

        Assert.That(result.Findings.Select(finding => $"{finding.Kind}: {finding.Message}").LastOrDefault(), Is.EqualTo(expected));
    }

    [TestCase("", "no-reads")]
    [TestCase("write 1 @1-2", "no-reads")]
    public void Clock_uncertainty_is_not_reported_for_a_history_without_reads(string history, string expected) => Assert.That(CallScript.Found("expiry", history), Is.EqualTo(expected));

    [TestCase("read 7 @5-6", ExpectedResult = "garbage-read")]
    [TestCase("read @5-6", ExpectedResult = "clocks-set")]
    public string A_value_that_was_never_written_is_a_violation_despite_a_clock_fault(string history)
    {
        var result = CallScript.Check("expiry", history, new CheckRequest { ClocksUntil = CallScript.Millisecond });

        Assert.That(result.NotTested, Has.Length.EqualTo(1));
        return result.Findings[0].Kind;
    }
}

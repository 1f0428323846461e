using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.Lifetimes;

internal sealed class ExpiringValuesTests
{
    private const long Second = 1_000_000_000;

    private readonly List<Operation> _history = [];

    [SetUp]
    public void Clear() => _history.Clear();

    /// <summary>A value is written for 3 s between 1 s and 1.1 s, and read at some time.</summary>
    [TestCase(2.0, "v", null)]
    [TestCase(4.3, "v", null)]
    [TestCase(4.3, null, null)]
    [TestCase(9.0, null, null)]
    [TestCase(2.0, null, "gone-before-end")]
    [TestCase(9.0, "v", "served-after-end")]
    [TestCase(2.0, "w", "garbage-read")]
    public void A_value_must_be_readable_exactly_until_its_TTL_expires(double at, string? read, string? finding)
    {
        Write(0, OperationType.Ok, 1.0, "v", 3000);
        Read(at, read);

        Assert.That(Judge().Findings.Select(found => found.Kind), Is.EqualTo(finding is null ? [] : new[] { finding }));
    }

    [Test]
    public void An_indeterminate_write_with_a_shorter_TTL_explains_a_missing_value()
    {
        Write(1, OperationType.Info, 0.5, "w", 1000);
        Write(0, OperationType.Ok, 1.0, "v", 30000);
        Read(5, null);

        Assert.That(Judge().Verdict, Is.EqualTo(Verdict.Valid));
    }

    [Test]
    public void An_overwritten_TTL_does_not_explain_a_missing_value()
    {
        Write(0, OperationType.Ok, 0.5, "w", 1000);
        Write(0, OperationType.Ok, 1.0, "v", 30000);
        Read(5, null);

        Assert.That(Judge().Findings.Select(found => found.Kind), Is.EqualTo(new[] { "gone-before-end" }));
    }

    [Test]
    public void A_clock_jump_before_the_first_read_makes_the_verdict_unknown()
    {
        Write(0, OperationType.Ok, 1.0, "v", 3000);
        Read(9, "v");

        Assert.That(Judge(new RunEvent(2 * Second, RunEventKind.FaultBegin, "clock-jump", ["n1"], null)).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void A_history_without_reads_is_unknown() => Assert.That(Judge().Verdict, Is.EqualTo(Verdict.Unknown));

    [TestCase("read/k 1; write/k [1 9]", "garbage-read #1: key k: #1 (read 1 by process 0) saw a value that no write could have produced.")]
    [TestCase(
        "write/k 1; write/k 2; read/k 1",
        "stale-read #1 #3 #5: key k: #5 (read 1 by process 2) saw the value of #1 (write 1 by process 0), although #3 (write 2 by process 1) had replaced it.")]
    [TestCase(
        "write/k [1 9]; read/k 1 @900-901",
        "served-after-end #1 #3: key k: #3 (read 1 by process 1) saw the value of #1 (write [1 9] by process 0) after its TTL of 9 ms had expired.")]
    [TestCase(
        "write/k [1 900]; read/k",
        "gone-before-end #1 #3: key k: #3 (read nil by process 1) found no value, although #1 (write [1 900] by process 0) had written one whose TTL of 900 ms had not expired.")]
    [TestCase("fly 1", "not-in-model: #1 (fly 1 by process 0) is neither a read nor a write of [v milliseconds].")]
    public void Expiry_findings_have_the_expected_messages(string history, string expected) => Assert.That(CallScript.Told("expiry", history), Is.EqualTo(expected));

    [TestCase("write [1 1000] @100-200; read 1 @1700-1800", "")]
    [TestCase("write [1 1000] @100-200; read 1 @1701-1800", "served-after-end #1 #3")]
    [TestCase("write [1 1000] @100-200; read @300-600", "")]
    [TestCase("write [1 1000] @100-200; read @300-599", "gone-before-end #1 #3")]
    [TestCase("write? [2 1000]; write 1 @100-200; read @300-599", "gone-before-end #3 #5")]
    [TestCase("write 1; read @10-20; write [2 0] @20-30", "")]
    [TestCase("write 1; read @10-20; write [2 0] @21-30", "gone-before-end #1 #3")]
    public void Clocks_may_be_half_a_second_apart_and_no_more(string history, string expected) => Assert.That(CallScript.Found("expiry", history), Is.EqualTo(expected));

    [TestCase("read; write 1; read 1; read 1", "operations 4, reads 3, seen-alive 2, seen-ended 1")]
    public void Reads_are_counted_by_what_they_saw(string history, string expected) => Assert.That(CallScript.Counted("expiry", history), Is.EqualTo(expected));

    private void Write(int process, OperationType outcome, double at, string value, long milliseconds)
    {
        var written = OperationValue.Of(OperationValue.Of(value), OperationValue.Of(milliseconds));
        Record(process, OperationType.Invoke, FunctionName.Write, at, written);
        Record(process, outcome, FunctionName.Write, at + 0.1, written);
    }

    private void Read(double at, string? value)
    {
        Record(5, OperationType.Invoke, FunctionName.Read, at, OperationValue.Nil);
        Record(5, OperationType.Ok, FunctionName.Read, at + 0.1, value is null ? OperationValue.Nil : OperationValue.Of(value));
    }

    private void Record(int process, OperationType type, string function, double at, OperationValue value) => _history.Add(new Operation
    {
        Index = _history.Count,
        Time = (long)(at * Second),
        Process = process,
        Type = type,
        Function = function,
        Key = "e1",
        Value = value,
    });

    private CheckResult Judge(params RunEvent[] timeline) =>
        new ModelChecker("expiry", "expiry").Check(
            new RunRecord { History = new History(_history), Timeline = [.. timeline] }, CancellationToken.None);
}

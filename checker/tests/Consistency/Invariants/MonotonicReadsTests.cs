using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class MonotonicReadsTests
{
    [Test]
    public void A_process_that_sees_a_key_go_back_is_a_violation() => Assert.That(Check((0, "x", 1), (0, "x", 3), (0, "x", 2)), Is.EqualTo(Verdict.Invalid));

    [Test]
    public void Other_processes_may_be_behind() => Assert.That(Check((0, "x", 3), (1, "x", 1), (1, "x", 1), (0, "x", 4)), Is.EqualTo(Verdict.Valid));

    [Test]
    public void Other_keys_may_be_lower() => Assert.That(Check((0, "x", 3), (0, "y", 1)), Is.EqualTo(Verdict.Valid));

    [Test]
    public void A_string_value_makes_the_verdict_unknown() => Assert.That(Check((0, "x", OperationValue.Of("three"))), Is.EqualTo(Verdict.Unknown));

    [TestCase("0:read 3; 0:read 2", "went-back #1 #3: non-monotonic read: process 0 saw 3 in #1 (read 3 by process 0), and then a smaller value in #3 (read 2 by process 0).")]
    [TestCase("read 1; read a", "not-in-model: #3 (read a by process 1) is not a read of a number.")]
    [TestCase("0:read; 0:read 3; 0:write 1; 0:read? 1", "")]
    public void Monotonic_read_findings_have_the_expected_messages(string history, string expected) => Assert.That(CallScript.Told("monotonic-reads", history), Is.EqualTo(expected));

    private static Verdict Check(params (int Process, string Key, OperationValue Seen)[] reads)
    {
        var check = HistoryModelCatalogue.Find("monotonic-reads")!.Begin(new CheckRequest());
        var index = 0L;
        foreach (var (process, key, seen) in reads)
        {
            check.Add(Event(process, key, OperationType.Invoke, default, index++));
            check.Add(Event(process, key, OperationType.Ok, seen, index++));
        }

        return check.Decide(SearchLimits.Default, CancellationToken.None).Result.Verdict;
    }

    private static Operation Event(int process, string key, OperationType type, OperationValue value, long index) =>
        new() { Index = index, Time = index, Process = process, Type = type, Function = "read", Key = key, Value = value };
}

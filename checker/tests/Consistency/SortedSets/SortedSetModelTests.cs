using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.SortedSets;

internal sealed class SortedSetModelTests
{
    private const string Range = "\"5 9\"";

    private readonly List<Operation> _history = [];

    [SetUp]
    public void Clear() => _history.Clear();

    [Test]
    public void Scores_may_be_set_removed_and_incremented()
    {
        Call(FunctionName.Add, "[m 7]");
        Call(FunctionName.Incr, "c", "[c 1]");
        Call(FunctionName.Read, null, "[[c 1] [m 7]]");
        Call(FunctionName.Remove, "m");
        Call(FunctionName.Incr, "c", "[c 2]");
        Call(FunctionName.Read, null, "[[c 2]]");

        Assert.That(Judge().Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase("[]")]
    [TestCase("[[c 1] [m 8]]")]
    [TestCase("[[c 2] [m 7]]")]
    [TestCase("[[c 1] [m 7] [x 9]]")]
    [TestCase("[[m 7] [c 1]]")]
    [TestCase("[[c 1] [m 7] [m 7]]")]
    [TestCase("[[c 1] [m NaN]]")]
    public void A_read_that_differs_from_the_set_contents_is_invalid(string read)
    {
        Call(FunctionName.Add, "[m 7]");
        Call(FunctionName.Incr, "c", "[c 1]");
        Call(FunctionName.Read, null, read);

        Assert.That(Judge().Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [TestCase("[[m 7]]", Verdict.Valid)]
    [TestCase("[[n 1] [m 7]]", Verdict.Invalid)]
    [TestCase("[[m 6]]", Verdict.Invalid)]
    public void A_range_shows_only_what_is_in_it(string read, Verdict expected)
    {
        Call(FunctionName.Add, "[m 7]");
        Call(FunctionName.Add, "[n 1]");
        Call(FunctionName.Read, Range, read);

        Assert.That(Judge().Verdict, Is.EqualTo(expected));
    }

    [Test]
    public void Members_with_equal_scores_must_be_sorted_by_name()
    {
        Call(FunctionName.Add, "[b 7]");
        Call(FunctionName.Add, "[a 7]");
        Call(FunctionName.Read, null, "[[b 7] [a 7]]");

        Assert.That(Judge().Findings.Select(finding => finding.Kind), Is.EqualTo(new[] { "wrong-order" }));
    }

    [Test]
    public void A_write_without_a_response_may_have_taken_effect()
    {
        Call(FunctionName.Add, "[m 7]");
        Record(9, OperationType.Invoke, FunctionName.Add, OperationValue.Parse("[m 8]"));
        Call(FunctionName.Read, null, "[[m 8]]");

        Assert.That(Judge().Verdict, Is.EqualTo(Verdict.Valid));
    }

    private void Call(string function, string? asked, string? answered = null)
    {
        var argument = asked is null ? OperationValue.Nil : OperationValue.Parse(asked);
        Record(0, OperationType.Invoke, function, argument);
        Record(0, OperationType.Ok, function, answered is null ? argument : OperationValue.Parse(answered));
    }

    private void Record(int process, OperationType type, string function, OperationValue value) =>
        _history.Add(new Operation { Index = _history.Count, Time = _history.Count, Process = process, Type = type, Function = function, Key = "z1", Value = value });

    private CheckResult Judge() => new ModelChecker("scores", "sorted-set").Check(new RunRecord { History = new History(_history) }, CancellationToken.None);
}

using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class KeyServiceCheckerTests
{
    private const long Second = 1_000_000_000;

    [TestCase(15, 45, 7, ExpectedResult = Verdict.Valid)]
    [TestCase(16, 45, 7, ExpectedResult = Verdict.Invalid)]
    [TestCase(0, 44, 7, ExpectedResult = Verdict.Unknown)]
    [TestCase(0, 45, 4, ExpectedResult = Verdict.Unknown)]
    public Verdict Calls_must_be_rare_while_enough_requests_are_served(int calls, int reads, int second)
    {
        var history = Enumerable.Range(0, 2 * reads).Select(index => new Operation
        {
            Index = index,
            Time = (second * Second) + index,
            Process = 0,
            Type = index % 2 == 0 ? OperationType.Invoke : OperationType.Ok,
            Function = FunctionName.Read,
            Value = OperationValue.Nil,
            Node = "n1",
        });
        var run = new RunRecord
        {
            History = new History([.. history]),
            Nodes = ["n1", "n2", "n3"],
            Timeline = [RunEvent.Of(10 * Second, EffectObserved.Kind, "fault", [], new KeyServiceCounted(calls, 5))],
        };

        return new KeyServiceChecker().Check(run, CancellationToken.None).Verdict;
    }
}

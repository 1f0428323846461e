using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class SuiteStallsTests
{
    [TestCase(22, 27, Verdict.Valid, 29)]
    [TestCase(22, 27, Verdict.Unknown, 34)]
    [TestCase(22, 27, Verdict.Invalid, 36)]
    [TestCase(10, 21, Verdict.Invalid, 34)]
    [TestCase(31, 36, Verdict.Invalid, 34)]
    public void Only_stalls_within_the_recovery_limit_extend_it(int from, int to, Verdict verdict, int served)
    {
        var sketch = new RunSketch().Event(20, RunEventKind.Healed, "")
            .Event(to, RunEventKind.Note, SuiteStalled.Note, data: new SuiteStalled(to - from))
            .Calls(21, served, "n1", "write", "no answer: timeout")
            .Calls(served, served + 1, "n1", "write");

        var result = new LivenessChecker(TimeSpan.FromSeconds(10))
            .Check(sketch.Run with { Nodes = ["n1"] }, CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(verdict));
    }
}

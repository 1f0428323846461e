using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

internal sealed class LinearizableModelTests
{
    [Test]
    public void Registers_that_never_share_an_operation_are_checked_separately()
    {
        var table = Sketch.Table("write [[1 5] [2 5]]; read [[2 6]]; read [[3 6]]; read []");
        var result = new LinearizabilityChecker(LinearizableModel.MultiRegister()).Check(table, CancellationToken.None);

        Assert.That(result.Findings.Select(finding => finding.Key), Is.EqualTo(new[] { "1, 2", "3" }));
        Assert.That(result.Looked["keys"], Is.EqualTo(3));
    }

    [Test]
    public void Only_an_unordered_queue_lets_an_element_overtake()
    {
        const string Calls = "enqueue 1; enqueue 2; dequeue 2";

        Assert.That((Decide(LinearizableModel.UnorderedQueue(), Calls), Decide(LinearizableModel.Queue(), Calls)), Is.EqualTo((Verdict.Valid, Verdict.Invalid)));
    }

    [TestCase("push 1; dequeue 1")]
    [TestCase("enqueue nil; dequeue nil")]
    [TestCase("push 1; drain []")]
    [TestCase("drain 7")]
    public void Operations_outside_the_queue_model_make_the_verdict_unknown(string calls) => Assert.That(Decide(LinearizableModel.Queue(), calls), Is.EqualTo(Verdict.Unknown));

    [TestCase("prepend a; get a")]
    [TestCase("put []; get []")]
    public void Operations_outside_the_key_value_model_make_the_verdict_unknown(string calls) => Assert.That(Decide(LinearizableModel.KeyValue(), calls), Is.EqualTo(Verdict.Unknown));

    private static Verdict Decide(LinearizableModel model, string calls) => model.Decide(Sketch.Of(calls), Budgets.Of()).Verdict;
}

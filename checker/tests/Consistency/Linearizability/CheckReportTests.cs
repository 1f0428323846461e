using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

internal sealed class CheckReportTests
{
    [Test]
    public void Violations_are_listed_before_inconclusive_findings() => Assert.That(
        new LinearizabilityChecker().Check(Sketch.Table("push 1; y: read 1"), CancellationToken.None).Findings.Select(finding => finding.Kind),
        Is.EqualTo(new[] { "garbage-read", "not-in-model" }));

    [Test]
    public void Writes_never_count_as_reads() => Assert.That(
        new LinearizabilityChecker(LinearizableModel.Mutex()).Check(Sketch.Table("acquire; write 1; cas [1 2]"), CancellationToken.None).Looked["reads"],
        Is.EqualTo(1));

    /// <summary>The first question, about half of the history, takes two seconds.</summary>
    [TestCase(499, "The first 0 of its 499 completed operations have a valid order", "#1 (wrong) cannot have returned this result")]
    [TestCase(500, "After 249 of 500 completed operations, at the latest", "These 250 operations have no valid order.")]
    public void A_long_history_gets_less_time_to_be_explained(int calls, string claim, string reason)
    {
        var (model, clock) = (new WatchedModel(), new FakeTimeProvider());
        var later = clock.GetUtcNow().AddSeconds(2);
        var result = new LinearizabilityChecker(LinearizableModel.Of(model), clock: clock)
            .CheckAndExplain(Sketch.Table($"wrong; {Sketch.Times(calls - 1, "step")}"), CancellationToken.None, decided => model.OnStep = _ => clock.SetUtcNow(later));

        Assert.That(result.Explanation!.Text, Does.Contain(claim).And.Contain(reason));
    }
}

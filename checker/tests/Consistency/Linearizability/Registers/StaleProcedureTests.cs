using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Registers;

internal sealed class StaleProcedureTests
{
    [TestCase("write 1; read nil", "key x: stale read: #1 (write 1 by process 0 at n0) had completed when #3 (read nil")]
    [TestCase("read 1; write 1", "key x: stale read: the register had its initial value when #1 (read 1")]
    public void A_stale_read_finding_names_the_value_before_the_read(string calls, string beginning) => Assert.That(Decide(calls, Budgets.Of())!.Finding!.Message, Does.StartWith(beginning));

    [Test]
    public void The_stale_read_check_finishes_a_history_that_needs_a_lookup_per_read() =>
        Assert.That(Decide($"{Sketch.Times(50, "write 1 ?; write 2; read 1")}; read 2", Budgets.Of())?.Verdict, Is.EqualTo(Verdict.Invalid));

    [Test]
    public void The_stale_read_check_throws_when_already_cancelled() => Assert.That(
        () => Decide("read 1", new SearchBudget(SearchLimits.Default, TimeProvider.System, new CancellationToken(canceled: true))),
        Throws.InstanceOf<OperationCanceledException>());

    private static PartitionOutcome? Decide(string calls, SearchBudget budget) => new StaleProcedure(initial: default).Decide(Sketch.Of(calls), budget);
}

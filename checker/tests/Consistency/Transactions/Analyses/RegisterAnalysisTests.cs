using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Analyses;

internal sealed class RegisterAnalysisTests
{
    [TestCase("w x 1; w y 1 | r y 1; r x nil; r x nil", 1)]
    [TestCase("w x 1; w y 1 | r y 1; w x 2; r x 2", 0)]
    public void Only_a_read_before_all_other_steps_on_its_key_can_be_fractured(string history, int expected) =>
        Assert.That(InTurn.Analysed(history, "read-atomic").Log.Counts.GetValueOrDefault(AnomalyName.FracturedRead), Is.EqualTo(expected));
}

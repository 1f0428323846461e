namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class CausalPastsTests
{
    [TestCase("0:read 1; 1:read 1; 1:write 1", "causal-cycle #3 #5: causal cycle: #3 (read 1 by process 1) saw the value of #5 (write 1 by process 1), a write that causally depends on that read.")]
    public void A_cycle_entered_at_a_write_is_reported_at_its_read(string history, string expected) =>
        Assert.That(CallScript.Told("causal", history), Is.EqualTo(expected));

    [TestCase("2:write 2; 0:read 1; 1:read 1; 1:read 2; 1:write 1", "causal-cycle #5 #9")]
    public void A_read_of_something_outside_the_cycle_is_not_blamed(string history, string expected) => Assert.That(CallScript.Found("causal", history), Is.EqualTo(expected));
}

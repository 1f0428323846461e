using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

internal sealed class KeyFindingTests
{
    [TestCase("write 1; write 2; read 1")]
    [TestCase("write 1; read nil")]
    public void A_stale_read_says_why_its_value_is_old(string calls)
    {
        var finding = Check(LinearizableModel.Register(), calls).Findings.Single();

        Assert.That(finding.Text, Does.Contain("returned an old value"));
        new[] { finding.Text }.AssertSnapshot();
    }

    [Test]
    public void A_violation_is_reported_even_if_no_read_completed() => Assert.That(
        Check(LinearizableModel.Register(), "write 1; cas [2 3]").Verdict, Is.EqualTo(Verdict.Invalid));

    [TestCase("write [[a 1]]; read [[a 2]]", ExpectedResult = "a")]
    [TestCase("y: write [[a 2]]; read [[a 2]]", ExpectedResult = "x/a")]
    public string? A_finding_on_a_register_of_an_independent_key_includes_that_key(string calls) =>
        Check(LinearizableModel.MultiRegister(), calls).Findings.Single().Key;

    [Test]
    public void An_unknown_operation_may_have_written_any_register() => Assert.That(
        Check(LinearizableModel.MultiRegister(), "write []; swap [[b 1]]; read [[a 2]]").Verdict,
        Is.EqualTo(Verdict.Unknown));

    private static CheckResult Check(LinearizableModel model, string calls) =>
        new LinearizabilityChecker(model).Check(Sketch.Table(calls), CancellationToken.None);
}

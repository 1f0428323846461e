using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class ObservationsTests
{
    [Test]
    public void All_violations_are_counted_with_100_listed_and_the_first_explained()
    {
        var calls = CallScript.Calls("write 1; read 2");
        var observations = new Observations { Reads = 1 };
        for (var i = 0; i < 102; i++)
            observations.Violation("wrong", "Wrong.", calls[Math.Min(i, 1)]);
        var result = observations.ToResult("test", 2);

        Assert.That((result.Looked["wrong"], result.Findings.Length), Is.EqualTo((102L, 100)));
        Assert.That(result.Findings.Sum(finding => finding.Weight), Is.EqualTo(102));
        Assert.That(result.Explanation!.Text, Does.Contain("write 1"));
    }

    [Test]
    public void A_violation_takes_its_key_and_node_from_its_last_call()
    {
        var calls = CallScript.Calls("write/x 1; read/y 2");
        var observations = new Observations { Reads = 1 };
        observations.Violation("nowhere", "Wrong.");
        observations.Violation("somewhere", "Wrong.", calls[0], calls[1] with { Node = "n2" });

        Assert.That(observations.ToResult("test", 2).Findings.Select(finding => $"{finding.Key}/{finding.Node}"), Is.EqualTo(new[] { "/", "y/n2" }));
    }

    [Test]
    public void A_history_without_reads_is_unknown()
    {
        var result = new Observations().ToResult("test", 2);

        Assert.That((result.Verdict, result.Findings.Single().Message), Is.EqualTo((Verdict.Unknown, "No read completed, so there is nothing to check.")));
    }

    [Test]
    public void An_inconclusive_finding_stays_inconclusive_next_to_a_violation() =>
        Assert.That(
            CallScript.Check("set-full", "read/x [1]; fly/y").Findings.Select(finding => finding.IsDoubt),
            Is.EqualTo(new[] { false, true }));
}

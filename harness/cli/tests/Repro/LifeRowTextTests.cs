using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

internal sealed class LifeRowTextTests
{
    private static readonly Life Bootstrapped = Life.Parse("lone, bootstrap");

    private static readonly LifeOutcome Stalled =
        new LifeOutcome().Add(LifeOutcome.Writes, "SET: writer not registered").Complete(Bootstrapped);

    [Test]
    public void A_failed_step_is_told_in_words_with_its_violation_and_its_failed_request(
        [Values("""{"valid":true}""", """{"violations":{"not-serving":null}}""")] string expected)
    {
        var row = Parse(expected);

        var result = LifeRowText.DescribeViolations(row, [(Bootstrapped, Stalled)], Stalled.ToJson())!;

        Assert.That(LifeRowText.DescribeStep(row), Is.EqualTo("bootstrap the keys"));
        Assert.That(result.Reason, Is.EqualTo("an undamaged node does not serve: SET: writer not registered"));
        Assert.That(result.Details, Has.One.EndsWith("(not-serving)").And.One.Contains("SET: writer not registered"));
    }

    [Test]
    public void An_expectation_of_another_field_is_left_to_the_usual_report() => Assert.That(
        LifeRowText.DescribeViolations(Parse("""{"reply":"x"}"""), [(Bootstrapped, Stalled)], Stalled.ToJson()),
        Is.Null);

    private static RequestRow Parse(string expected) =>
        RequestFile.Parse($"protocol admin\nSTART lone\nSTEP bootstrap => {expected}", "file").Rows[^1];
}

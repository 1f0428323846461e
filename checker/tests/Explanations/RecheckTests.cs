using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.EvidenceSketch;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>A checker runs again only if a correction can change its result.</summary>
internal sealed class RecheckTests
{
    private static readonly Finding Stale = new("stale-read", "") { Key = "k", Node = "n1", Operations = [1] };
    private static readonly Finding Leak = new("canary-leak", "") { Capture = "final", Operations = [1] };

    private static readonly CheckResult Open =
        Result() with { Requests = [new("fault", "", 1, 0), new(RequestCount.Unexplained, "", 1, 0)] };

    private static readonly CheckResult[] Results =
    [
        Result(), Result(Leak), Result(new Finding("died", "")), Result(Leak, Stale),
        Result(Stale with { Kind = "lost-version", Capture = "final" }), Result() with { Unexplained = [Stale] },
        Result(Leak, Stale with { Kind = "keeps-failing" }), Open,
    ];

    [TestCase(true, ExpectedResult = new[] { 3, 4, 5, 6, 7 })]
    [TestCase(false, ExpectedResult = new[] { 6, 7 })]
    public int[] An_edit_rechecks_anomalies_and_an_exemption_rechecks_only_failures(bool edits)
    {
        var asked = new List<int>();
        Check(Results, edits, place =>
        {
            asked.Add(place);
            return Results[place];
        });
        return [.. asked];
    }

    [Test]
    public void Failures_get_their_reason_without_a_violation([Values] bool edits) =>
        Assert.That(Check([Open], edits, _ => Result()).Results[0].Requests, Has.Length.EqualTo(edits ? 2 : 0));

    [TestCase(null, ExpectedResult = "new")]
    [TestCase("final", ExpectedResult = "known new")]
    public string The_node_distinguishes_findings_only_when_they_are_on_a_disk(string? capture) => Check(
        [Result(Stale with { Capture = capture })], edits: true,
        _ => Result(Stale with { Capture = capture, Node = "n2" })).Labels();

    private static RunVerdict Check(CheckResult[] results, bool edits, Func<int, CheckResult> again)
    {
        var sketch = new RunSketch();
        sketch.Call(5, "n1", "read", "k");
        sketch.Call(6, "n1", "write", "k", "locked");
        IssueExplanation entry = edits ? new StaleReadsExplanation { Age = 1 } : new FailuresExplanation("locked");
        return new SecondCheck(sketch.Run, (place, _) => again(place))
            .Apply(new([.. results]), [new("K-1", "K-1", [entry])], CancellationToken.None);
    }
}

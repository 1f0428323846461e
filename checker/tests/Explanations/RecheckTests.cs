using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.EvidenceSketch;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>A checker runs again only if an excused failure can change its result.</summary>
internal sealed class RecheckTests
{
    private static readonly Finding Stale = new("stale-read", "") { Key = "k", Node = "n1", Operations = [1] };
    private static readonly Finding Leak = new("canary-leak", "") { Capture = "final", Operations = [1] };

    private static readonly CheckResult Open =
        Result() with { Requests = [new("fault", "", 1, 0), new(RequestCount.Unexplained, "", 1, 0)] };

    private static readonly CheckResult[] Results =
    [
        Result(), Result(Leak), Result(new Finding("died", "")), Result(Leak, Stale),
        Result(Stale with { Kind = "lost-version", Capture = "final" }),
        Result(Leak, Stale with { Kind = "keeps-failing" }), Open,
    ];

    [Test]
    public void Only_the_checkers_of_failures_run_again()
    {
        var asked = new List<int>();
        Check(Results, place =>
        {
            asked.Add(place);
            return Results[place];
        });
        Assert.That(asked, Is.EqualTo([5, 6]));
    }

    [Test]
    public void Failures_get_their_reason_without_a_violation() =>
        Assert.That(Check([Open], _ => Result()).Results[0].Requests, Is.Empty);

    [TestCase(null, ExpectedResult = "new")]
    [TestCase("final", ExpectedResult = "known new")]
    public string The_node_distinguishes_findings_only_when_they_are_on_a_disk(string? capture) => Check(
        [Result(Stale with { Capture = capture }) with { Requests = Open.Requests }],
        _ => Result(Stale with { Capture = capture, Node = "n2" })).Labels();

    private static RunVerdict Check(CheckResult[] results, Func<int, CheckResult> again)
    {
        var sketch = new RunSketch();
        sketch.Call(5, "n1", "read", "k");
        sketch.Call(6, "n1", "write", "k", "locked");
        return new SecondCheck(sketch.Run, (place, _) => again(place))
            .Apply(new([.. results]), [new("K-1", "K-1", [new FailuresExplanation("locked")])]);
    }
}

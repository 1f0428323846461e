using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class SecondCheckTests
{
    private static readonly Finding Failing = new("keeps-failing", "") { Operations = [3] };
    private static readonly Finding Row =
        new("nonce-reused", "twice") { Key = "k", Node = "n1", File = "f", Capture = "final" };
    private static readonly FindingsExplanation Reused = new() { Signature = ["nonce-reused"] };

    [Test]
    public void A_failed_recheck_leaves_the_finding_new()
    {
        var verdict = Check(
            Result(Failing),
            new FailuresExplanation("locked"),
            _ => Result(new Finding("checker-failed", "why") { IsDoubt = true }));

        Assert.That(verdict.Labels(), Is.EqualTo("new"));
        Assert.That(verdict.Issues.Single().Declined.Single(), Does.EndWith("excused requests: why"));
    }

    [Test]
    public void An_explained_sample_triggers_a_full_check_with_a_shortened_listing()
    {
        var all = Result([.. Enumerable.Repeat(Row, 25), .. Enumerable.Repeat(Row with { Kind = "key-leak" }, 30)]);

        var verdict =
            Check(Result(Row) with { IsSample = true }, Reused, run => run.ListsAllFindings ? all : Result(Row));

        Assert.That(verdict.Causes.Single(cause => cause.Known is not null).Findings, Is.EqualTo(25));
        Assert.That(
            verdict.Remaining[0].Findings.Select(one => one.Weight), Is.EqualTo([.. Enumerable.Repeat(1, 19), 11]));
    }

    [Test]
    public void Each_field_of_an_entry_narrows_its_findings()
    {
        var exact =
            Reused with { Checker = "c", FindingKind = Row.Kind, Message = "twice", Key = "k", File = "f", AtMost = 2 };
        FindingsExplanation[] others =
        [
            exact with { Checker = "x" }, exact with { FindingKind = "x" }, exact with { Message = "x" },
            exact with { Key = "x" }, exact with { File = "x" }, exact with { Fact = FindingFact.RowAndEntry },
            exact with { AtMost = 1 },
        ];

        Assert.That(Check(Result(Row, Row), exact).Labels(), Is.EqualTo("known"));
        Assert.That(others.Select(entry => Check(Result(Row, Row), entry).Labels()), Is.All.EqualTo("new"));
        Assert.That(Check(Result(Row, Row), others[^1]).Issues[0].Declined, Has.One.EndsWith("the run has 2"));
    }

    private static CheckResult Result(params Finding[] findings) => new(
        "c",
        findings.Length == 0 ? Verdict.Valid : findings[0].IsDoubt ? Verdict.Unknown : Verdict.Invalid,
        [.. findings],
        ImmutableSortedDictionary<string, long>.Empty);

    private static RunVerdict Check(
        CheckResult first, IssueExplanation entry, Func<RunRecord, CheckResult>? again = null)
    {
        var sketch = new RunSketch();
        sketch.Call(5, "n1", "read", "b");
        sketch.Call(6, "n1", "write", "c", "locked");
        return new SecondCheck(sketch.Run, (_, run) => again!(run))
            .Apply(new RunVerdict([first]), [new("K-1", "K-1", [entry])]);
    }
}

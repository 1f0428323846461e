using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports;

internal class ExpectationOutcomeTests
{
    private static readonly ScenarioCard Card = new("s", ["H-01"], [new("Starts.", ["refusals"]), new("Lives.", ["refusals", "live"]), new("Is seen.", ["coverage"])]);

    [Test]
    public void A_checker_refutes_the_first_expectation_that_names_it() =>
        Assert.That(Of(("refusals", Verdict.Invalid), ("live", Verdict.Valid)), Is.EqualTo(new[] { "Starts. Invalid refusals", "Lives. Valid " }));

    [Test]
    public void An_expectation_takes_the_worst_verdict_of_its_checkers() =>
        Assert.That(
            Of(("refusals", Verdict.Valid), ("live", Verdict.Unknown), ("coverage", Verdict.Unknown)),
            Is.EqualTo(new[] { "Starts. Valid ", "Lives. Unknown live", "Is seen. Unknown coverage" }));

    [TestCase(UntestedReason.NotReached, Verdict.Valid, "not reached")]
    [TestCase(UntestedReason.Unsupported, Verdict.Valid, "unsupported")]
    [TestCase(UntestedReason.Unavailable, Verdict.Valid, "unsupported")]
    [TestCase(UntestedReason.NotApplicable, Verdict.Valid, "held")]
    [TestCase(UntestedReason.NotApplicable, Verdict.Unknown, "not reached")]
    [TestCase(UntestedReason.NotReached, Verdict.Invalid, "violated")]
    public void A_scenarios_own_expectation_depends_on_its_faults(UntestedReason reason, Verdict refusals, string expected)
    {
        var card = new ScenarioCard("s", [], [new("Starts.", ["refusals"]), .. Expectation.Always]);
        var coverage = Result("coverage", Verdict.Valid) with { NotTested = [new Untested(reason, "kill", "so")] };

        var outcomes = ExpectationOutcome.Of(card, new RunVerdict([Result("refusals", refusals), Result("live", Verdict.Valid), coverage]));

        Assert.That(outcomes.Take(2).Select(outcome => outcome.StatusName), Is.EqualTo(new[] { expected, "held" }));
    }

    [TestCase("SCAN", null, false, ExpectationStatus.Held)]
    [TestCase("kill", null, true, ExpectationStatus.NotReached)]
    [TestCase("forwarding", "forwarding", false, ExpectationStatus.NotReached)]
    public void An_avoided_fault_affects_an_expectation_only_if_the_scenario_needs_it(
        string name,
        string? needs,
        bool wasPlanned,
        ExpectationStatus expected)
    {
        var card = new ScenarioCard("s", [], [new("Starts.", ["refusals"]) { Needs = needs }]);
        var coverage = Result("coverage", Verdict.Valid) with { NotTested = [new Untested(UntestedReason.Avoided, name, "so")] };
        if (wasPlanned)
            coverage = coverage with { Looked = coverage.Looked.Add(CoverageChecker.AvoidedCount(name), 1) };

        var outcomes = ExpectationOutcome.Of(card, new RunVerdict([Result("refusals", Verdict.Valid), coverage]));

        Assert.That(outcomes.Single().Status, Is.EqualTo(expected));
    }

    [TestCase("admin", "forbidden-calls", 0, ExpectationStatus.NotExercised)]
    [TestCase("admin", "forbidden-calls", 1, ExpectationStatus.Held)]
    [TestCase("coverage", "captures", 3, ExpectationStatus.NotExercised)]
    [TestCase("coverage", "faults", 1, ExpectationStatus.Held)]
    [TestCase("nonces", "row-files", 3, ExpectationStatus.NotExercised)]
    [TestCase("rollout", "steps", 0, ExpectationStatus.NotExercised)]
    public void An_expectation_that_was_never_exercised_is_not_reported_as_held(string checker, string counter, int count, ExpectationStatus expected)
    {
        var result = Result(checker, Verdict.Valid);
        var verdict = new RunVerdict([result with { Looked = result.Looked.Add(counter, count) }]);

        Assert.That(ExpectationOutcome.Of(new("s", [], Expectation.Always), verdict).Single().Status, Is.EqualTo(expected));
    }

    [TestCase("write-twice", "A write takes effect at most once")]
    [TestCase("envelope-broken", "No disk holds")]
    public void A_finding_violates_only_the_expectation_that_it_is_about(string mechanism, string text)
    {
        var finding = new Finding(KindCatalogue.All.First(kind => kind.Mechanism?.Name == mechanism), "");
        var verdict = new RunVerdict([Result("envelopes", Verdict.Invalid) with { Findings = [finding] }]);

        var outcomes = ExpectationOutcome.Of(new("s", [], Expectation.Always), verdict);

        Assert.That(outcomes.Single(one => one.Verdict == Verdict.Invalid).Expectation.Text, Does.StartWith(text));
    }

    private static CheckResult Result(string checker, Verdict verdict) =>
        new(checker, verdict, [], ImmutableSortedDictionary<string, long>.Empty);

    private static IEnumerable<string> Of(params (string Checker, Verdict Verdict)[] answers)
    {
        var results = answers.Select(answer => Result(answer.Checker, answer.Verdict));
        return ExpectationOutcome.Of(Card, new RunVerdict([.. results])).Select(outcome => $"{outcome.Expectation.Text} {outcome.Verdict} {string.Join(',', outcome.Refuters)}");
    }
}

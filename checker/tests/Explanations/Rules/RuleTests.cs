using System.Reflection;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>Every rule that turns an invalid run into a valid one gets the same checks, from both sides.</summary>
internal sealed class RuleTests
{
    private static readonly Dictionary<string, Rule> Table =
        TimelineRules.All.ToDictionary(rule => rule.Name, StringComparer.Ordinal);

    private static IEnumerable<string> Names => Table.Keys;

    [Test]
    public void Every_kind_and_reason_has_a_row()
    {
        object[] all =
        [
            .. typeof(IssueExplanation).GetCustomAttributes<JsonDerivedTypeAttribute>()
            .Select(kind => kind.DerivedType),
            .. Enum.GetValues<StopProof>().Cast<object>(),
        ];

        Assert.That(all.Except(Table.Values.SelectMany(rule => new[] { rule.Entry.GetType(), ReasonOf(rule.Entry) })),
            Is.Empty);
    }

    [TestCaseSource(nameof(Names))]
    public void A_run_is_accepted_only_with_its_entry_and_its_proof(string name)
    {
        var (rule, run) = (Table[name], Table[name].Create(true));
        var unrelated = Table.Values.Select(other => other.Entry).Distinct()
            .Where(entry => !ReasonOf(entry).Equals(ReasonOf(rule.Entry)))
            .Where(entry => entry is not NodeDownExplanation || rule.Entry is not NodeDownExplanation);

        Assert.Multiple(() =>
        {
            Assert.That(Rule.Decide(rule.Check(run, [])), Is.EqualTo(Verdict.Invalid), "without its entry");
            Assert.That(Rule.Decide(rule.Check(run, [rule.Entry])), Is.EqualTo(Verdict.Valid), "with its entry");
            Assert.That(Rule.Decide(rule.Check(run, [.. unrelated])), Is.EqualTo(Verdict.Invalid), "with all others");
            Assert.That(IsValid(rule.Check(rule.Create(false), [rule.Entry])), Is.False, "without its proof");
            Assert.That(
                IsValid(rule.Check(run, [rule.Entry], failsAgain: true)), Is.False, "if the second check fails");
            Assert.That(IsValid(rule.Check(RunEdits.Invent(run), [rule.Entry])), Is.False, "with an invented value");
        });

        static bool IsValid(RunVerdict verdict) => Rule.Decide(verdict) == Verdict.Valid;
    }

    /// <summary>Some edits leave a lawful run. The snapshot shows when a rule begins to accept more, or less.</summary>
    [TestCaseSource(nameof(Names))]
    public void The_report_and_bounds_of_each_rule_match_their_snapshot(string name)
    {
        var (rule, run) = (Table[name], Table[name].Create(true));
        var (listed, unproven) = (rule.Check(run, [rule.Entry]), rule.Check(rule.Create(false), [rule.Entry]));
        string[] lines =
        [
            .. listed.Causes.Select(cause => $"{cause.Known}: {cause.Signature} on {string.Join(' ', cause.Nodes)}, "
                + $"{cause.Findings} findings, then [{string.Join(' ', cause.Consequences)}]. {cause.Explained}"),
            .. listed.Shares.Select(one => $"{one.Access}: {one.Decided} decided, {one.Excused} excused"),
            .. listed.NotTested.Concat(unproven.NotTested).Where(gap => gap.Name != "elections")
                .Select(gap => $"not tested: {gap.Name}: {gap.Why}"),
            .. new[] { listed, unproven }.Select(verdict => verdict.Issues[0]).Select(issue =>
                $"{issue.Triggers} triggers, signs: {issue.HasSigns}. {issue.Declined.FirstOrDefault()}".TrimEnd()),
            .. RunEdits.OfEvidence(run).GroupBy(
                edit => Summarize(rule.Check(edit.Run, [rule.Entry])),
                (outcome, edits) => $"{string.Join(' ', edits.Select(edit => edit.Name))} => {outcome}",
                StringComparer.Ordinal),
        ];

        VerifiedText.IsPart("rules", name, string.Join('\n', lines));
    }

    private static string Summarize(RunVerdict verdict) => $"{Rule.Decide(verdict)}" + string.Concat(verdict.Causes
        .Where(cause => cause.Known is null).Select(cause => $"; {cause.Mechanism}")
        .Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

    private static object ReasonOf(IssueExplanation entry) =>
        entry is NodeDownExplanation down ? down.Proof : entry.GetType();
}

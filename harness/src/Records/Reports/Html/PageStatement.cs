using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>An HTML report row for an expectation, a workaround or an untested item.</summary>
/// <param name="Status">Such as <c>held</c> or <c>not tested</c>.</param>
/// <param name="Subject">The expectation, or the name of what was not tested.</param>
/// <param name="Why">The reason; empty for none.</param>
internal sealed record PageStatement(string Status, string Subject, string Why)
{
    public static PageStatement Of(ExpectationOutcome outcome) =>
        new(outcome.Label, outcome.Expectation.Text, outcome.Why);

    public static PageStatement Of(Untested untested) => new(UntestedSection.Word(untested.Reason), untested.Name, untested.Why);
}

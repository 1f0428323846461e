using Elastickv.Jepsen.Checker.Explanations.Steps;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Explains the write skew of Redis scripts. The log must show that a key which a script read, and its entry does not
/// list, changed between its snapshot and that entry.
/// </summary>
internal sealed record UncheckedReadsExplanation : IssueExplanation
{
    internal override ExplanationStage Stage => ExplanationStage.Excuse;

    internal override void Apply(ExplanationContext context) =>
        context.Excuse(finding => finding.Step == StepEffects.Of(RaceReason.ScriptRead));
}

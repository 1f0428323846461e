using Elastickv.Jepsen.Checker.Explanations.Steps;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Attributes write skew in Redis scripts to a known issue. The script must have read a key that its Raft entry does
/// not list. The log must show that this key changed between the script's snapshot and its entry.
/// </summary>
internal sealed record UncheckedReadsExplanation : IssueExplanation
{
    internal override ExplanationStage Stage => ExplanationStage.Excuse;

    internal override void Apply(ExplanationContext context) =>
        context.Excuse(finding => finding.Step == StepEffects.Of(RaceReason.ScriptRead));
}

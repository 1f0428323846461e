using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Explains lost updates caused by a commit that was applied after a transaction's read, but with an earlier timestamp.
/// The Raft log and the stores must prove each one.
/// </summary>
internal sealed record LostUpdatesExplanation : IssueExplanation
{
    internal override ExplanationStage Stage => ExplanationStage.Infer;

    internal override void Apply(ExplanationContext context)
    {
        context.Excuse(finding => finding.Step == StepEffects.Of(RaceReason.LateCommit));
        LogProofs.Apply(context, corrections => new LostUpdates(corrections).Correct());
    }
}

using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Explains the writes that a transaction overwrote or failed to read because their commit landed below its snapshot.
/// The Raft log and the stores must prove each one.
/// </summary>
public sealed record LostUpdatesExplanation : IssueExplanation
{
    internal override ExplanationStage Stage => ExplanationStage.Infer;

    internal override void Apply(ExplanationContext context)
    {
        context.Excuse(finding => finding.Step == StepEffects.Of(RaceReason.LateCommit));
        LogProofs.Apply(context, corrections => new LostUpdates(corrections).Correct());
    }
}

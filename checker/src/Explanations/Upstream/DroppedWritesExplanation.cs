using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Explains acknowledged writes that are in the Raft log and in no store, if the log shows why.</summary>
public sealed record DroppedWritesExplanation : IssueExplanation
{
    /// <summary>The mechanisms that belong to the issue.</summary>
    public ImmutableArray<DropReason> Because { get; init; } = [];

    internal override ExplanationStage Stage => ExplanationStage.Correct;

    internal override void CheckParameters() => Parameters.Require(
        !Because.IsDefaultOrEmpty && Because.All(Enum.IsDefined),
        "dropped writes need \"because\": list any of prepare-skipped, lock-aborted and same-timestamp");

    internal override void Apply(ExplanationContext context) =>
        LogProofs.Apply(context, corrections => new DroppedWrites(corrections).Correct(Because));
}

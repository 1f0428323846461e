using Elastickv.Jepsen.Checker.Explanations.Steps;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Accepts the requests that committed although they had missed a concurrent write. The Raft log must show both, and
/// why they did not conflict.
/// </summary>
internal sealed record MissedWritesExplanation : IssueExplanation
{
    /// <summary>The mechanism of the issue.</summary>
    public RaceReason Because { get; init; }

    internal override ExplanationStage Stage => ExplanationStage.Search;

    internal override void CheckParameters() => Parameters.Require(
        Enum.IsDefined(Because),
        "missed writes need \"because\": give one of late-commit, script-read, other-group, longer-name, no-fence, "
            + "absent-key and unlocked-read");

    internal override void Apply(ExplanationContext context) =>
        AcceptSteps(context, step => step == StepEffects.Of(Because));
}

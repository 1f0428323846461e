using Elastickv.Jepsen.Checker.Explanations.Steps;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A known-issue rule for requests that committed without seeing a concurrent write. The Raft log must show the
/// request, the write and why no conflict was detected.
/// </summary>
internal sealed record MissedWritesExplanation : IssueExplanation
{
    /// <summary>The kind of race that this rule matches.</summary>
    public RaceReason Because { get; init; }

    internal override ExplanationStage Stage => ExplanationStage.Search;

    internal override void CheckParameters() => Parameters.Require(
        Enum.IsDefined(Because),
        "missed writes need \"because\": give one of late-commit, script-read, other-group, longer-name, no-fence, "
            + "absent-key and unlocked-read");

    internal override void Apply(ExplanationContext context) =>
        AcceptSteps(context, atMost: null, step => step == StepEffects.Of(Because));
}

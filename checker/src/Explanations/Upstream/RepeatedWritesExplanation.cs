using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Explains Redis writes that were sent to a follower and that the Raft log applied more than once.</summary>
internal sealed record RepeatedWritesExplanation : IssueExplanation
{
    /// <summary>The maximum number of times that one write may be applied per Raft term that it spans.</summary>
    public int Times { get; init; }

    internal override ExplanationStage Stage => ExplanationStage.Correct;

    internal override void CheckParameters() =>
        Parameters.Require(Times >= 2, "repeated writes need a bound: set \"times\" to 2 or more");

    internal override void Apply(ExplanationContext context) =>
        LogProofs.Apply(context, corrections => new RepeatedWrites(corrections, Times).Correct());
}

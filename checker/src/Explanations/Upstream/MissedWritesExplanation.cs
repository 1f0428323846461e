using Elastickv.Jepsen.Checker.Explanations.Races;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Explains the violations of a key that begin where a request committed although it had missed a concurrent write.
/// The Raft log must show both requests, and why they did not conflict.
/// </summary>
internal sealed record MissedWritesExplanation : IssueExplanation
{
    /// <summary>The mechanism of the issue.</summary>
    public RaceReason Because { get; init; }

    internal override ExplanationStage Stage => ExplanationStage.Search;

    internal override void CheckParameters() => Parameters.Require(
        Enum.IsDefined(Because),
        "missed writes need \"because\": give one of late-commit, script-read, other-group, longer-name, no-fence and "
        + "absent-key");

    internal override void Apply(ExplanationContext context)
    {
        var analysis = RaceAnalysis.Of(context.Evidence);
        analysis.Listed.Add(Because);
        foreach (var (_, why) in analysis.Declined.Where(one => one.Reason == Because).Take(1))
            context.Decline(why);
        if (analysis.Repairs.FindAll(repair => repair.Reason == Because) is not [_, ..] repairs)
            return;
        LogProofs.Apply(context, corrections =>
        {
            foreach (var repair in repairs)
            {
                foreach (var attempt in repair.Doubted)
                    corrections.MakeIndeterminate(attempt);
                if (repair.End is { } end)
                    new ModelCorrections(corrections).Abandon(corrections.Log.OperationsOn(repair.Key), end);
            }

            return repairs.Count;
        });
    }
}

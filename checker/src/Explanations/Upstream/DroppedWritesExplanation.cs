using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Explains acknowledged writes that are in the Raft log and in no store, if the log shows why.</summary>
public sealed record DroppedWritesExplanation : IssueExplanation
{
    /// <summary>The mechanisms that belong to the issue.</summary>
    public ImmutableArray<DropReason> Because { get; init; } = [];

    internal override ExplanationStage Stage => ExplanationStage.Correct;

    internal override void CheckParameters() => Parameters.Require(
        !Because.IsDefaultOrEmpty && Because.All(Enum.IsDefined),
        "dropped writes need \"because\": list any of prepare-skipped, lock-aborted, lock-hidden and same-timestamp");

    /// <summary>The version of a skipped write holds its rival's value. A missing row has no offset.</summary>
    internal override bool MayExcuse(Finding finding) =>
        finding is { Kind: "log-not-applied", Offset: not null } && Because.Contains(DropReason.SameTimestamp);

    internal override void Apply(ExplanationContext context) => LogProofs.Apply(context, corrections =>
    {
        var dropped = new DroppedWrites(corrections);
        context.Excuse(finding => MayExcuse(finding) && dropped.Versions.Contains((finding.Key, finding.Version)));
        var drops = dropped.Correct(Because);
        StruckKeys.ExcuseErrors(context, one => dropped.Struck.Exists(hit => hit.Span.Overlaps(one) && one.Names(hit.Key)));
        return drops;
    });
}

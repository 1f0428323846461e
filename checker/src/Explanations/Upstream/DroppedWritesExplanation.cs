using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Explains acknowledged writes that are in the Raft log and in no store, if the log shows why.</summary>
internal sealed record DroppedWritesExplanation : IssueExplanation
{
    /// <summary>The causes of dropped writes that this rule matches.</summary>
    public ImmutableArray<DropReason> Because { get; init; } = [];

    internal override ExplanationStage Stage => ExplanationStage.Correct;

    internal override IEnumerable<IssueExplanation> Parts =>
        [this, new WrongStepsExplanation { Steps = [.. Because.Select(StepEffects.Of)], EvenIfAvoided = EvenIfAvoided }];

    internal override void CheckParameters() => Parameters.Require(
        !Because.IsDefaultOrEmpty && Because.All(Enum.IsDefined),
        "dropped writes need \"because\": list any of prepare-skipped, lock-aborted, lock-hidden, same-timestamp "
            + "and shared-identity");

    /// <summary>
    /// Matches a finding that a stored row has the wrong value, as when a write is skipped for sharing another's
    /// timestamp. Findings about missing rows do not match.
    /// </summary>
    internal override bool MayExcuse(Finding finding) =>
        finding is { Kind: "log-not-applied", Offset: not null } && Because.Contains(DropReason.SameTimestamp);

    internal override void Apply(ExplanationContext context) => LogProofs.Apply(context, corrections =>
    {
        var dropped = new DroppedWrites(corrections);
        context.Excuse(finding => MayExcuse(finding) && dropped.Versions.Contains((finding.Key, finding.Version)));
        if (Because.Contains(DropReason.SharedIdentity) && corrections.Replay.Groups.Count > 1)
            ExcuseMixedValues(context, corrections);

        // A key whose only write was dropped leaves no row, which a disk checker can only suspect.
        context.Excuse(doubt => doubt is { IsDoubt: true, Key: { } key } && doubt.Is(EvidenceKinds.PartMissing)
            && CommitIndex.Of(context.Evidence).CommitsOf(key) is { } commits
            && commits.Exists(commit => commit.Dropped.Exists(one => Because.Contains(one.Reason))));
        var drops = dropped.Correct(Because);
        DamagedKeyErrors.ExcuseErrors(context, one => dropped.AffectedKeys.Exists(hit => hit.Span.Overlaps(one) && one.MentionsKey(hit.Key)));
        return drops;
    });

    /// <summary>
    /// Attributes lost, duplicated and failed-but-stored values to the known issue, if their transaction shared its
    /// primary key and start timestamp with another.
    /// </summary>
    private static void ExcuseMixedValues(ExplanationContext context, Corrections corrections)
    {
        var writers = CommitIndex.Of(context.Evidence).All
            .Where(commit => commit.IsMixed && corrections.Confirm(commit.Entries))
            .SelectMany(commit => commit.Proposed.SelectMany(corrections.Log.CanariesIn).Where(canary =>
                !corrections.Log.Versions[canary].Any(version => version.Timestamp <= commit.Snapshot)))
            .SelectMany(corrections.Log.WritersOf)
            .Select(writer => writer.Invocation.Index)
            .ToHashSet();
        context.Excuse(
            finding => finding.Is(ReplicaKinds.LostVersion, ReplicaKinds.ValueTwice, ReplicaKinds.FailedValue)
            && finding.Operations.Any(writers.Contains));
    }
}

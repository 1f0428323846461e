using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A known-issue rule for requests that fail on an orphaned transaction lock, or get BUSY because scripts waiting for
/// such locks fill the node's slots.
/// </summary>
/// <param name="When">For how long a lock may remain. One that stays longer is another bug.</param>
internal sealed record OrphanedLocksExplanation(IssueTrigger When) : IssueExplanation
{
    /// <summary>The fewest concurrent script slots that a node can have. It has two per core.</summary>
    private const int FewestSlots = 2;

    private const string Locked = "txn locked", Waiting = Locked + "|timeout|deadline exceeded", Busy = @"\bBUSY\b";

    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(When);

    internal override ExplanationStage Stage => ExplanationStage.Weaken;

    internal override bool ExplainsFailures => true;

    internal override void Apply(ExplanationContext context)
    {
        if (context.FindWindows(When) is [_, ..] windows)
            LogProofs.Apply(context, proof => Explain(context, proof.Log, windows));
    }

    private static int Explain(ExplanationContext context, LoggedWrites log, List<TriggerWindow> windows)
    {
        var attempts = context.Evidence.Attempts;
        var locks = OrphanedLock.FindInReplay(context.Run, log);
        var isProven = log.Replay.Gaps.Count == 0;
        if (!isProven)
            locks.AddRange(OrphanedLock.FindInOutput(context.Evidence));

        // A script keeps its slot after its client has given up.
        var slots = (
            from script in attempts
            where script.Sends(["EVAL", "EVALSHA"]) && (!script.HasFailed || FailedWith(script, Waiting))
            let released = locks.Where(held => held.Blocks(script)).Max(held => (long?)held.End)
            where released is not null
            let end = script.Completion.Time + (script.HasFailed && !FailedWith(script, Locked) ? OrphanedLock.Lifetime : 0)
            select (Begin: script.Invocation.Time, End: Math.Min(released.Value, end))).ToList();
        var excused = attempts
            .Where(one => one.HasFailed && !DecryptionFailures.Matches(one.Completion.Error))
            .Where(one => windows.Exists(window => window.Covers(one.Node, one.Completion.Time)) && Follows(one))
            .Count(context.History.ExcuseFailure);
        context.Count(excused, attempts.Count, "requests");
        return locks.Count;

        bool Follows(Attempt failed) => FailedWith(failed, Busy)
            ? slots.Count(slot => slot.Begin <= failed.Completion.Time && slot.End >= failed.Invocation.Time)
                >= FewestSlots
            : (!isProven && FailedWith(failed, Locked)) || (FailedWith(failed, Waiting) && locks.Exists(one => one.Blocks(failed)));
    }

    private static bool FailedWith(Attempt attempt, string pattern) => Parameters.MatchesFailure(pattern, attempt.Completion);
}

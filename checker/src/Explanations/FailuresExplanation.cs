using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Keeps the requests that fail with a given error from counting against availability.</summary>
/// <param name="Error">A regular expression for the node's error.</param>
internal sealed record FailuresExplanation(string Error) : IssueExplanation
{
    /// <summary>The commands whose failures match; empty for all.</summary>
    public ImmutableArray<string> Commands { get; init; } = [];

    /// <summary>The trigger whose nodes and time window the failures must fall in; null for the whole run.</summary>
    public IssueTrigger? When { get; init; }

    /// <summary>
    /// Whether the error blocks all writes while the affected node is leader. Writes through any node may then fail
    /// with any error, until a write succeeds or the trigger's time window ends. Reads that a follower forwards may
    /// time out behind the writes that do.
    /// </summary>
    public bool StopsWrites { get; init; }

    /// <summary>
    /// An event that reveals the error when clients see only a timeout, such as a line in the node's log. Within that
    /// event's time window, every failure counts as having the error.
    /// </summary>
    public IssueTrigger? ShownBy { get; init; }

    /// <summary>
    /// Whether a failure matches only if it overlaps a possibly successful write of the same workload.
    /// </summary>
    public bool OverlapsWrite { get; init; }

    internal override bool ExplainsFailures => true;

    internal override IEnumerable<IssueTrigger> Triggers =>
        IssueTrigger.Flatten(When).Concat(IssueTrigger.Flatten(ShownBy));

    internal override void CheckParameters()
    {
        Parameters.CheckPattern(Error, "error");
        Parameters.CheckTexts(Commands, "commands");
    }

    internal override void Apply(ExplanationContext context)
    {
        var leadership = context.Evidence.Leadership;
        var windows = context.FindWindows(When);
        var attempts = context.Evidence.Attempts.FindAll(attempt =>
            attempt.Sends(Commands) && (!StopsWrites || attempt.Request.Writes));
        if (When is null)
            context.RecordTriggers(attempts.Count);
        var signs = (windows.Count == 0 ? null : ShownBy?.FindWindows(context.Evidence)) ?? [];
        var (outageBegan, committed) = ((long?)null, long.MinValue);
        var (others, explained) = (new List<Attempt>(), new List<Attempt>());
        foreach (var attempt in attempts)
        {
            if (attempt.HasStored && attempt.Invocation.Time > outageBegan)
                outageBegan = null;
            if (!windows.Exists(window => IsAffected(window, attempt, leadership)))
                continue;
            if (attempt.HasStored && StopsWrites)
                committed = Math.Max(committed, attempt.Invocation.Time);
            if (!attempt.HasFailed || (OverlapsWrite && !HasLostRace(attempt, context.Evidence.Attempts)))
                continue;
            var hasError = Parameters.MatchesFailure(Error, attempt.Completion);
            if (!hasError && !MayBeCausedByOutage(attempt.Completion))
                continue;
            hasError = hasError
                || signs.Exists(sign => sign.Begin > committed && IsAffected(sign, attempt, leadership));
            if (hasError && StopsWrites)
                outageBegan = attempt.Completion.Time;
            if (!hasError && outageBegan is null)
                others.Add(attempt);
            else
                explained.Add(attempt);
        }

        if (StopsWrites)
        {
            explained.AddRange(FindReadsBehind(explained.FindAll(HasTimedOut), context.Evidence)
                .Where(read => windows.Exists(window => IsAffected(window, read, leadership))));
        }

        var excused = explained.Count(attempt => Excuse(context, attempt));
        context.Count(excused, context.Evidence.Attempts.Count, "requests");
        NearMatches.ReportFailures(context, Error, others);
    }

    private static bool HasTimedOut(Attempt attempt) => attempt.Completion.Failure == Failure.TimedOut;

    /// <summary>
    /// Finds the reads that timed out on a follower after a write was blocked, and before a later write succeeded.
    /// Forwarded requests share a few connections to the leader, which a blocked write holds even after its client has
    /// given up.
    /// </summary>
    private static IEnumerable<Attempt> FindReadsBehind(List<Attempt> blocked, RunEvidence evidence) =>
        from read in evidence.Attempts
        where !read.Request.Writes && HasTimedOut(read)
            && evidence.Leadership.MayFollow(read.Node, read.Invocation.Time)
        let since = blocked.Select(write => (long?)write.Invocation.Time).Where(at => at < read.Completion.Time).Max()
        where since is not null && !evidence.Attempts.Exists(write =>
            write.Invocation.Time > since && write.Completion.Time < read.Invocation.Time && write.HasStored)
        select read;

    private static bool HasLostRace(Attempt loser, List<Attempt> attempts) => attempts.Exists(winner =>
        winner.Completion.Time >= loser.Invocation.Time && winner.Invocation.Time <= loser.Completion.Time
        && (winner.IsOk || winner.Completion.Failure.IsUnanswered())
        && winner.Request.Writes && winner.Request.Workload == loser.Request.Workload);

    /// <summary>
    /// Checks whether an outage could explain a failure. Wrong replies and decryption errors never qualify.
    /// </summary>
    private static bool MayBeCausedByOutage(Operation failed) =>
        !failed.Failure.IsWrongReply() && !DecryptionFailures.Matches(failed.Error);

    private bool Excuse(ExplanationContext context, Attempt attempt)
    {
        // The winner of a race has tested what the loser could not.
        if (!OverlapsWrite)
            context.Evidence.Weakened.Add(attempt.Completion.Index);
        return context.Evidence.ExcusedFailures.TryAdd(attempt.Completion.Index, context.Issue.Id);
    }

    /// <summary>
    /// Checks whether a node may have been leader at a time. If <c>ShownBy</c> is set and leaders were recorded, the
    /// node must be seen leading within a second. A leaderless node may log the same error.
    /// </summary>
    private bool Leads(Leadership leadership, string node, long time) => leadership.MayHaveTakenOver(node, time)
        && (ShownBy is null || !leadership.IsKnown
            || leadership.FindFirstLead(node, time, time + Parameters.ToNanoseconds(1)) is not null);

    private bool IsAffected(TriggerWindow window, Attempt attempt, Leadership leadership) =>
        window.LastsOn(attempt.Node, attempt.Completion.Time)
        && (StopsWrites && !window.Nodes.IsEmpty
            ? window.Nodes.Any(node => Leads(leadership, node, attempt.Completion.Time))
            : window.Concerns(attempt.Node));
}

using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Runs the known-issue rules that need a Raft log replay, sharing one replay among them.</summary>
internal static class LogProofs
{
    public static LoggedWrites Read(RunEvidence evidence) => evidence.GetOrCreate(() => new LoggedWrites(
        evidence.Run,
        evidence.Attempts,
        Derived.From(evidence.Run, inputs: null, () => LogReplay.Of(evidence.Run, evidence.CancellationToken))));

    /// <summary>
    /// Returns the time window in which each new route catalog version first appears in the Raft log.
    /// </summary>
    public static IEnumerable<TriggerWindow> FindNewRoutes(RunEvidence evidence) =>
        from request in Read(evidence).Replay.Requests.Where(RouteChanges.NamesNewVersion)
        group Read(evidence).SpanOf(request) by request.RouteVersion into spans
        let first = spans.MinBy(span => span.After)
        select new TriggerWindow([], evidence.TimeOf(first.After), evidence.TimeOf(first.Before));

    /// <param name="correct">Corrects the history and returns the number of times the bug was triggered.</param>
    public static void Apply(ExplanationContext context, Func<Corrections, int> correct)
    {
        var evidence = context.Evidence;
        var log = Read(evidence);
        foreach (var gap in log.Replay.Gaps)
            context.Decline(gap);
        var bank = evidence.GetOrCreate(() => new BankCorrections(log, evidence.Attempts));
        var corrections = new Corrections(log, context.History, context.Decline) { Bank = bank };
        context.RecordTriggers(correct(corrections));
        bank.UpdateReads(corrections);
        foreach (var kind in evidence.Attempts.GroupBy(attempt => attempt.Request.Writes))
            context.Count(kind.Count(corrections.Changed.Contains), kind.Count(), kind.Key ? "writes" : "reads");
    }
}

using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Runs the explanations that need the replay of the Raft log, which is made once for all of them.</summary>
internal static class LogProofs
{
    /// <param name="context">Takes what was corrected, and what evidence was missing.</param>
    /// <param name="correct">Corrects the history, and returns how often the bug had the chance to show.</param>
    public static void Apply(ExplanationContext context, Func<Corrections, int> correct)
    {
        var evidence = context.Evidence;
        var replay = evidence.Share(() => LogReplay.Of(evidence.Run, evidence.CancellationToken));
        foreach (var gap in replay.Gaps)
            context.Decline(gap);
        var log = evidence.Share(() => new LoggedWrites(evidence.Run, evidence.Attempts, replay));
        var bank = evidence.Share(() => new BankCorrections(log, evidence.Attempts));
        var corrections = new Corrections(log, context.History, context.Decline) { Bank = bank };
        context.Witness(correct(corrections));
        bank.UpdateReads(corrections);
        foreach (var kind in evidence.Attempts.GroupBy(attempt => attempt.Request.Writes))
            context.Count(kind.Count(corrections.Changed.Contains), kind.Count(), kind.Key ? "writes" : "reads");
    }
}

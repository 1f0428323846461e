using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Runs the explanations that need the replay of the Raft log, which is made once for all of them.</summary>
internal static class LogProofs
{
    public static LoggedWrites Read(RunEvidence evidence) => evidence.Share(() => new LoggedWrites(
        evidence.Run, evidence.Attempts, evidence.Share(() => LogReplay.Of(evidence.Run, evidence.CancellationToken))));

    /// <param name="context">Takes what was corrected, and what evidence was missing.</param>
    /// <param name="correct">Corrects the history, and returns how often the bug had the chance to show.</param>
    public static void Apply(ExplanationContext context, Func<Corrections, int> correct)
    {
        var evidence = context.Evidence;
        var log = Read(evidence);
        foreach (var gap in log.Replay.Gaps)
            context.Decline(gap);
        var bank = evidence.Share(() => new BankCorrections(log, evidence.Attempts));
        var corrections = new Corrections(log, context.History, context.Decline) { Bank = bank };
        context.Witness(correct(corrections));
        bank.UpdateReads(corrections);
        foreach (var kind in evidence.Attempts.GroupBy(attempt => attempt.Request.Writes))
            context.Count(kind.Count(corrections.Changed.Contains), kind.Count(), kind.Key ? "writes" : "reads");
    }
}

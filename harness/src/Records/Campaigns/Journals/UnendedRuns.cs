using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>Finds the runs of a campaign that was killed before it could record their end.</summary>
internal static class UnendedRuns
{
    /// <param name="journals">All journals of one folder.</param>
    public static List<JournalRecord.RunBegan> Find(IReadOnlyCollection<StoredJournal> journals) =>
    [
        .. journals.SelectMany(one => one.All<JournalRecord.RunBegan>()).ExceptBy(
            journals.SelectMany(one => one.All<JournalRecord.RunEnded>(), (_, run) => run.Entry.Folder),
            begun => begun.Folder,
            StringComparer.Ordinal),
    ];

    /// <summary>Returns the end of a run whose folder has a verdict; null if it has none, or only unknown.</summary>
    public static JournalRecord.RunEnded? ReadEnd(JournalRecord.RunBegan begun)
    {
        var folder = new RunFolder(begun.Folder);
        if (!File.Exists(folder.Verdict))
            return null;
        using var file = File.OpenRead(folder.Verdict);
        var verdict = VerdictFile.Read(file, folder.Verdict);
        var took = File.GetLastWriteTimeUtc(folder.Timeline) - folder.Started.UtcDateTime;
        var policy = new OutcomePolicy { AcceptsKnown = verdict.AcceptsKnown == true };
        return policy.Decide(verdict).Verdict == Verdict.Unknown
            ? null
            : new(begun.Run, new(begun.Run.Id, Math.Max(1, took.TotalSeconds), begun.Folder, Error: null), verdict);
    }
}

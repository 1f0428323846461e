using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>
/// Finds the files of a campaign that may have been moved: its journals have paths of another machine.
/// </summary>
internal static class RunLocator
{
    /// <summary>Points a journal's records at the runs and files that are now around it.</summary>
    public static StoredJournal Relocate(StoredJournal journal)
    {
        var root = journal.Folder;
        return new(root, [.. RelocateRuns(journal, root).Records.Select(Move).OfType<JournalRecord>()]);

        JournalRecord? Move(JournalRecord record) => record switch
        {
            JournalRecord.Answered one => one with
            {
                Report = one.Report with { Folder = one.IsLives ? Path.Combine(root, LivesResult.Name) : root },
            },
            JournalRecord.Sorted one => new JournalRecord.Sorted(one.Result with { Folder = root }),
            JournalRecord.Shrunk one => Path.Combine(root, CauseRequests.Folder, Path.GetFileName(one.Path)) is var path
                && File.Exists(path) ? new JournalRecord.Shrunk(path) : null,
            _ => record,
        };
    }

    /// <summary>Points a journal's records at those of its runs that are in the store of a campaign's folder.</summary>
    public static StoredJournal RelocateRuns(StoredJournal journal, string root)
    {
        var folder = new CampaignFolder(root, IsResumed: true);
        return new(journal.Folder, [.. journal.Records.Select(Move)]);

        JournalRecord Move(JournalRecord record) => record switch
        {
            JournalRecord.RunBegan run => run with { Folder = Locate(folder, run.Folder) },
            JournalRecord.RunEnded { Entry.Folder: { } recorded } run =>
                run with { Entry = run.Entry with { Folder = Locate(folder, recorded) } },
            _ => record,
        };
    }

    /// <summary>The run's folder in the store of the campaign; the recorded path if that store lacks it.</summary>
    public static string Locate(CampaignFolder folder, string recorded) =>
        Path.GetFullPath(Path.Combine(folder.Root, "..", "..", Label(recorded))) is var moved && Directory.Exists(moved)
            ? moved
            : recorded;

    public static string VerdictCopy(CampaignFolder folder, string run) =>
        Path.Combine(folder.Root, "verdicts", $"{Label(run).Replace('/', '-')}.json");

    /// <summary>Returns the <c>NAME/TIME</c> suffix of a run's path.</summary>
    public static string Label(string run) => string.Join('/', run.Split('/', StringSplitOptions.RemoveEmptyEntries).TakeLast(2));
}

using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>Finds the runs of a campaign folder that may have been moved: its journal has paths of another machine.</summary>
internal static class RunLocator
{
    /// <summary>
    /// Returns the journal's entries, plus runs that got a verdict but were not journaled before the suite was killed.
    /// </summary>
    public static IEnumerable<CampaignEntry> Entries(CampaignFolder folder)
    {
        var journal = JournalFile.Read<CampaignEntry>(folder.Journal);
        return journal.Concat(new RunUnderWay(folder).Unrecorded(journal).Where(entry => FindVerdict(folder, entry.Folder!) is not null));
    }

    /// <summary>
    /// Loads an entry's outcome, resolving its run folder locally. A missing verdict file is recorded as an error.
    /// </summary>
    public static CampaignOutcome Outcome(CampaignFolder folder, CampaignRun run, CampaignEntry entry)
    {
        if (entry.Folder is not { } recorded)
            return new CampaignOutcome(run, entry, Judgement: null);
        entry = entry with { Folder = Locate(folder, recorded) };
        if (entry.GivenUp)
            return new CampaignOutcome(run, entry, Judgement: null);
        if (FindVerdict(folder, recorded) is not { } path)
            return new CampaignOutcome(run, entry with { Error = $"its verdict is missing from {folder.Root}" }, Judgement: null);
        using var stream = File.OpenRead(path);
        return new CampaignOutcome(run, entry, VerdictFile.Read(stream, path));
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

    private static string? FindVerdict(CampaignFolder folder, string recorded) =>
        Array.Find([VerdictCopy(folder, recorded), new RunFolder(Locate(folder, recorded)).Verdict], File.Exists);
}

using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>Finds the causes of a stored campaign that no known issue covers.</summary>
internal static class NewCauses
{
    /// <summary>Whether a folder holds a campaign, finished or not, or the result of a merge.</summary>
    public static bool IsCampaign(string path) =>
        new CampaignFolder(path, IsResumed: true) is var folder
        && !File.Exists(new RunFolder(path).Plan)
        && (File.Exists(folder.Order) || (File.Exists(folder.JUnit) && File.Exists(folder.Verdict)));

    /// <summary>Returns a copy of the verdict without the causes covered by known issues.</summary>
    public static RunVerdict OfRun(RunVerdict verdict) =>
        verdict with { Causes = verdict.Causes.RemoveAll(CauseSection.IsCovered) };

    /// <summary>The runs with new causes, the quickest first, each with only those causes.</summary>
    /// <exception cref="StoreException">The campaign cannot be read, or such a run is not here.</exception>
    public static IReadOnlyList<(RunFolder Run, RunVerdict Verdict)> OfCampaign(string path)
    {
        var root = new RunFolder(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))).Target;
        var campaign = new CampaignFolder(root, IsResumed: true);
        try
        {
            var found = new List<(RunFolder, RunVerdict)>();
            foreach (var recorded in ListRuns(campaign))
            {
                var run = new RunFolder(RunLocator.Locate(campaign, recorded));
                var file = Array.Find([run.Verdict, RunLocator.VerdictCopy(campaign, recorded)], File.Exists);
                using var stream = File.OpenRead(file ?? throw Missing(recorded));
                if (OfRun(VerdictFile.Read(stream, file))
                    is { Verdict: Verdict.Invalid, Causes.IsEmpty: false } verdict)
                    found.Add((File.Exists(run.Plan) ? run : throw Missing(recorded), verdict));
            }

            return found;
        }
        catch (Exception exception) when (exception is not StoreException && ShardSearch.IsReadFailure(exception))
        {
            throw new StoreException(
                $"cannot read the campaign in {path}: {exception.Message} Name one of its runs.", exception);
        }
    }

    /// <summary>Returns the appearance of each cause that a nightly sorted as anything but an old bug.</summary>
    /// <exception cref="StoreException">The campaign's verdict is damaged.</exception>
    public static List<string> ListNotOld(string path)
    {
        var file = new CampaignFolder(path, IsResumed: true).Verdict;
        try
        {
            var causes = File.Exists(file) ? JsonNode.Parse(File.ReadAllBytes(file))?["causes"]?.AsArray() : null;
            return
            [
                .. from cause in causes ?? []
                   where cause?["sorted"]?.Deserialize<CauseClass>(CampaignVerdictFile.Options)
                       is not (null or CauseClass.OldBug) && (bool?)cause!["old"] != true
                   let step = (string?)cause!["step"]
                   select new CauseIdentity("", (string?)cause!["signature"]) { Step = step }.Appearance,
            ];
        }
        catch (Exception exception) when (ShardSearch.IsReadFailure(exception))
        {
            throw new StoreException($"cannot read {file}: {exception.Message} Name one of its runs.", exception);
        }
    }

    private static List<string> ListRuns(CampaignFolder campaign)
    {
        if (File.Exists(campaign.Order))
        {
            return
            [
                .. JournalFile.Read<CampaignEntry>(campaign.RunList).OrderBy(run => run.Seconds)
                    .Select(run => run.Folder).OfType<string>(),
            ];
        }

        using var merged = JsonDocument.Parse(File.ReadAllBytes(campaign.Verdict));
        return
        [
            .. from run in merged.RootElement.GetProperty("runs").EnumerateArray()
               where run.GetProperty("verdict").ValueEquals(VerdictName.Of(Verdict.Invalid))
               orderby run.GetProperty("seconds").GetDouble()
               select run.GetProperty("folder").ToString(),
        ];
    }

    private static StoreException Missing(string run) => new(
        $"the campaign's run {RunLocator.Label(run)} is not here: unpack its shard's store, and name STORE/latest.");
}

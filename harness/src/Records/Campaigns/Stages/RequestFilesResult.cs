using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>The request files that show a campaign's new wrong answers. Each cause's report names its own.</summary>
internal sealed record RequestFilesResult(ImmutableArray<string> Paths) : IStageResult
{
    /// <summary>Returns a cause's file and the command that sends it to the tested build; null for none.</summary>
    public (string Path, string Command)? Find(Cause cause, CampaignResult result)
    {
        if (Paths.FirstOrDefault(one => Path.GetFileName(one) == CauseRequests.NameFile(cause)) is not { } path)
            return null;
        var options = result.Campaign.Tested.Subjects.Take(1)
            .SelectMany(node => ReplayCommand.BuildOptions(node with { Previous = null }));
        return (path, ShellWords.Join([OwnCommand.Name, "repro", path, .. options]));
    }

    public StageReport Describe(CampaignResult result) => new("requests", []);

    public IStageResult CopyFiles(string folder) =>
        new RequestFilesResult([.. Paths.Select(path => CauseRequests.Copy(path, folder))]);
}

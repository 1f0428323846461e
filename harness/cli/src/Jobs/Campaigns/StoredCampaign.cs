using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Decides a campaign again from its runs' verdicts and its stored trials.</summary>
internal static class StoredCampaign
{
    /// <param name="approved">The approvals; null for the stored ones.</param>
    /// <returns>Null for the output of a merge, which has no trials.</returns>
    public static CampaignResult? Decide(string path, ApprovedChanges? approved, ImmutableArray<Fault> faults)
    {
        var folder = new CampaignFolder(path, IsResumed: true);
        if (!File.Exists(ShardFile.PathIn(folder)))
            return null;
        var result = ShardSearch.Read(folder, faults).Result;
        return result with
        {
            Campaign = result.Campaign with { Tested = SubjectFile.Read(folder) },
            Incomplete = folder.IsOver ? [] : ["the campaign did not finish"],
            Stages = [.. result.Stages.Select(stage => stage switch
            {
                AnswersResult => Renew(path),
                LivesResult => new LivesResult(Renew(Path.Combine(path, LivesResult.Name))),
                _ => stage,
            })],
        };

        AnswersResult Renew(string place) => new(StoredComparison.Read(place, bugs: null, approved).Decide());
    }
}

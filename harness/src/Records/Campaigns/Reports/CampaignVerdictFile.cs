using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

internal static class CampaignVerdictFile
{
    internal static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectRequiredConstructorParameters = true,
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower) },
    };

    public static void Write(CampaignResult result, Stream stream)
    {
        var change = BaselineChange.Of(result);
        var document = new CampaignDocument(result);
        var content = new
        {
            Next = document.Action,
            Version = CampaignFolder.CurrentVersion,
            Campaign = result.Campaign.Name,
            Verdict = VerdictName.Of(result.Verdict),
            document.Headline,
            Advice = document.Advice.Title,
            document.Question,
            Answer = document.Answer.Title,
            result.Campaign.Tested.Subjects,
            result.Campaign.Tested.Started,
            Reasons = result.Objections.Select(objection => objection.Reason),
            Complete = result.Campaign.IsComplete,
            Shards = result.Sources.IsEmpty ? null : result.Sources.Select(source => new { Shard = $"{source.Shard}", source.Folder }),
            result.Incomplete,
            Waivers = result.Campaign.Waivers.Names,
            NotTested = result.Gaps.Select(gap => new { gap.Item.Name, gap.Item.Reason, gap.Item.Why, Waived = gap.IsWaived }),
            Causes = CampaignCause.Of(result).Select(found => new
            {
                found.Cause.Signature,
                found.Cause.Mechanism,
                found.Cause.What,
                found.Record.Step,
                found.Cause.Known,
                found.Cause.NotAccepted,
                found.Runs,
                Sorted = found.Sorted?.Class,
                Old = found.Sorted?.IsOld,
                Requests = found.Requests?.Path,
                Replay = found.Quickest.Run.Command,
                found.Quickest.Entry.Folder,
                found.Record.Signatures,
                found.Record.ShownBy,
            }),
            Baseline = change is null ? null : new
            {
                result.Baseline!.Path,
                change.New,
                change.StillThere,
                change.Gone,
                change.NotRetested,
                Promises = PromiseChange.ListAll(result),
            },
            Runs = result.Outcomes.Select(outcome => new
            {
                outcome.Run.Id,
                Verdict = VerdictName.Of(outcome.Verdict),
                outcome.Outcome.Reason,
                outcome.Entry.Seconds,
                outcome.Entry.Folder,
                outcome.Comparison,
            }),
            result.Situations,
            Promises = PromiseReport.ToJson(result),
            UncheckedPromises = PromiseCatalogue.Unchecked,
            NotRun = result.Left.Concat(result.Campaign.Skipped.Select(skipped => skipped.Run)).Select(run => run.Id),
        };
        var json = JsonSerializer.SerializeToNode(content, Options)!;
        foreach (var one in result.StageReports.SelectMany(stage => stage.Fields).Where(one => one.Value is not null))
            json[one.Name] = JsonSerializer.SerializeToNode(one.Value, Options);
        JsonSerializer.Serialize(stream, json, Options);
    }
}

using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Consistency.Services.S3;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.S3Model;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>Writes recorded requests for <c>redis-cli</c> or the AWS CLI, or as rows for <c>repro</c>.</summary>
internal static class ReplayText
{
    public static IEnumerable<string> Format(string protocol, MixedWorkload workload, List<RecordedRequest> requests)
    {
        var group = requests[0].Operation.Key!;
        var setup = (workload as ServiceWorkload)?.FindSetup(ServiceSteps.Parse(requests[0].Step));
        var lines = setup is null ? [] : PasteText.Format(protocol, [Convert(protocol, setup)], group).ToList();
        foreach (var (pause, wave) in RecordedRequest.Group(requests))
        {
            if (pause > TimeSpan.Zero)
                lines.AddRange(PasteText.Format(protocol, [Sleep(pause)], group));
            foreach (var (at, operation) in wave.Index())
            {
                if (wave.Count > 1)
                    lines.Add($"# client {at + 1} of {wave.Count}, at the same moment:");
                var rows = operation.Select(request => protocol == RequestTable.Redis
                    ? ConvertRedis(request)
                    : Convert(protocol, ServiceSteps.Parse(request.Step)));
                lines.AddRange(PasteText.Format(protocol, rows, $"{group}."));
            }

            if (wave.Count > 1)
                lines.Add("# wait for their replies");
        }

        return lines;
    }

    /// <summary>
    /// Formats recorded requests as lines of a <c>repro</c> file, with placeholders for the run's names and SQS receipt
    /// handles.
    /// </summary>
    public static List<string> ListRows(string protocol, MixedWorkload workload, List<RecordedRequest> requests)
    {
        var setup = (workload as ServiceWorkload)?.FindSetup(ServiceSteps.Parse(requests[0].Step));
        var (rows, receipts) = (new List<string>(), new List<string>());
        if (setup is not null)
            rows.Add(RowWriter.Format(protocol, [[Convert(protocol, setup)]]));
        foreach (var (pause, wave) in RecordedRequest.Group(requests))
        {
            if (pause > TimeSpan.Zero)
                rows.Add(RowWriter.Format(protocol, [[Sleep(pause)]]));
            var isSequence = wave is [[{ Operation.Function: RedisHistory.Sequence }, ..]];
            foreach (var sides in isSequence ? wave[0].ConvertAll<List<List<RecordedRequest>>>(one => [[one]]) : [wave])
            {
                rows.Add(RowWriter.Format(protocol, sides.Select(side => side.ConvertAll(ConvertAny))));
                receipts.AddRange(sides.SelectMany(side => RequestReplay.ListReceipts(side[0].Step)));
            }
        }

        var stem = RequestReplay.Stem.Match(requests[0].Operation.Key!).Value;
        var shared = $"\"{setup?.ParseJson()["TableName"] ?? S3Api.Bucket}";

        // A Redis key's first letter decides its Raft group.
        var name = protocol == RequestTable.Redis ? $"{stem[0]}${{ns}}" : "${ns}";
        return rows.ConvertAll(row => RequestReplay.Stem.Replace(row, one => one.Value == stem ? name : one.Value)
            .Replace(shared, "\"${ns}-all", StringComparison.Ordinal));

        Request ConvertAny(RecordedRequest one) => protocol == RequestTable.Redis
            ? ConvertRedis(one)
            : Convert(protocol, ServiceSteps.Parse(one.Step), old => receipts.LastIndexOf(old.Value) is >= 0 and var at
                ? $"${{reply:ReceiptHandle:{Math.Min(9, receipts.Count - at)}}}"
                : old.Value);
    }

    private static Request Sleep(TimeSpan pause) =>
        new(Request.Sleep, pause.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture));

    private static Request ConvertRedis(RecordedRequest request)
    {
        var words = request.Step.Items!.Value[1..^1]
            .Select(word => RedisWords.Quote(Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(word.Text!))));
        return new Request(request.Step[0].Text!, string.Join(' ', words))
        {
            Inside = request.Operation.Function switch
            {
                RedisHistory.Multi => Request.Multi,
                RedisHistory.Script => Request.Script,
                _ => null,
            },
        };
    }

    /// <summary>Expands a recorded AWS request to its full form, including the bucket, body and queue URL.</summary>
    /// <param name="nameReceipt">Replaces a receipt handle; null to emit placeholders for manual pasting.</param>
    private static Request Convert(string protocol, Request request, MatchEvaluator? nameReceipt = null)
    {
        var body = request.ParseJson();
        if (protocol == RequestTable.S3)
            CompleteS3(body);
        else if (body.Remove(Paging.PageSize, out var size))
            body["Limit"] = size;
        if (body["QueueUrl"] is { } queue)
        {
            var name = $"{queue}".EndsWith(".fifo", StringComparison.Ordinal) ? $"{queue}" : $"{queue}.fifo";
            body["QueueUrl"] = nameReceipt is null ? "PASTE-QueueUrl-HERE" : $"http://localhost/123456789012/{name}";
        }

        var json = RequestReplay.Receipt.Replace(
            ServiceHistory.Format(body).Text!, nameReceipt ?? (_ => "PASTE-ReceiptHandle-HERE"));
        return new Request(request.Operation, json);
    }

    private static void CompleteS3(JsonObject body)
    {
        body["Bucket"] ??= S3Api.Bucket;
        if (body["CopySource"] is { } source)
            body["CopySource"] = $"{S3Api.Bucket}/{source}";
        if (body.Remove("Size", out var size))
            body["Body"] = Encoding.Latin1.GetString(S3Bodies.Create($"{body["Body"]}", 0, (int?)size ?? 0));
    }
}

using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Uses a protocol's model to determine which build's reply is correct.</summary>
internal static class ModelOpinion
{
    /// <summary>
    /// The maximum length of a checked S3 body. The model supports longer bodies only if they are generated.
    /// </summary>
    private const int MaxBody = 128;

    /// <summary>
    /// The data-dependent error codes that the AWS models can check. The models do not validate requests.
    /// </summary>
    private static readonly string[] ModelledErrors =
        ["ConditionalCheckFailedException", "TransactionCanceledException", "NoSuchKey", "PreconditionFailed"];

    /// <param name="open">The bugs that the candidate may still have.</param>
    /// <param name="listed">The bugs that it may have fixed.</param>
    public static Opinion Assess(Suspect suspect, IEnumerable<KnownIssue> open, IEnumerable<KnownIssue> listed)
    {
        var (protocol, count) = (suspect.Sequence.Table.Protocol, suspect.Sequence.Requests.Length);
        List<Reply> before = [.. suspect.Trial.Baseline.Take(count)], after = [.. suspect.Trial.Candidate.Take(count)];
        if (before.Concat(after).Any(reply => reply.IsLost) || Check(protocol, after) is not { } now)
            return new();
        var (old, mistakes) = (Check(protocol, before), now.Findings.RemoveAll(finding => finding.IsDoubt));
        if (old?.Verdict == Verdict.Valid && mistakes is [var first, ..])
        {
            var message = Placeholders.OtherNamespace.Replace(first.Message, Placeholders.ShownNamespace);
            return new() { Wrong = $"the {protocol} model rejects it: {message}" };
        }

        var earlier = (old?.Findings ?? []).RemoveAll(finding => finding.IsDoubt);
        var gone = earlier.ExceptBy(mistakes.Select(one => one.Variant), one => one.Variant, StringComparer.Ordinal);
        if (gone.Any()
            && now.Findings.All(one => one.IsDeviation && (IsOld(one) || FindIssue([one], open) is not null)))
            return new() { ConfirmedBy = $"the {protocol} model", Fixes = FindIssue(gone, listed) };
        return new() { IsRejected = !mistakes.All(IsOld), IsPlausible = now.Findings.IsEmpty };

        bool IsOld(Finding mistake) => earlier.Any(one => one.Message == mistake.Message);
    }

    private static string? FindIssue(IEnumerable<Finding> findings, IEnumerable<KnownIssue> issues) => issues
        .FirstOrDefault(issue => findings.Any(one => issue.Signature.Contains(Signatures.Join(one.Kind, one.Variant))))
        ?.Id;

    private static CheckResult? Check(string protocol, List<Reply> exchanges)
    {
        var replies = protocol == RequestTable.Redis ? ExpiryRewrite.RemovePauses(exchanges) : exchanges;
        if (replies is null || HistoryModelCatalogue.Find(protocol) is not { } model)
            return null;
        var check = model.Begin(new CheckRequest { All = true });
        var (next, index) = (0, 0);
        foreach (var group in Request.Group(replies.Select(reply => reply.Sent)))
        {
            var steps = replies.GetRange(next, group.Count).ConvertAll(reply => CreateStep(protocol, reply));
            next += group.Count;
            if (group[0].Operation == "CreateBucket")
                continue;
            if (steps.Exists(step => step.Length == 0))
                return null;
            var function = group[0].Inside switch
            {
                Request.Multi => RedisHistory.Multi,
                Request.Script => RedisHistory.Script,
                _ => RedisHistory.Sequence,
            };
            Add(OperationType.Invoke, steps.Select(step => OperationValue.Of([.. step[..^1], OperationValue.Nil])));
            Add(OperationType.Ok, steps.Select(step => OperationValue.Of(step)));

            void Add(OperationType type, IEnumerable<OperationValue> value) => check.Add(new Operation
            {
                Index = index,
                Time = ++index,
                Process = 0,
                Type = type,
                Function = function,
                Value = OperationValue.Of([.. value]),
            });
        }

        return check.Decide(SearchLimits.Default, CancellationToken.None).Result;
    }

    /// <summary>
    /// Converts a request and its reply to a history step. Returns an empty array if the format cannot express them.
    /// </summary>
    internal static OperationValue[] CreateStep(string protocol, Reply reply)
    {
        if (protocol == RequestTable.Redis)
            return [.. RedisWords.List(reply.Sent).Select(word => OperationValue.Of(word)), ConvertRedis(reply.Raw)];
        if (ReplyJson.Parse(reply.Sent.Arguments) is not JsonObject request)
            return [];
        var body = reply.Raw?[ReplyJson.Body];
        var answer = (reply.IsError, protocol, reply.Sent.Operation) switch
        {
            (true, _, _) => ModelledErrors.Contains(Trial.ReadCode(reply))
                ? ServiceHistory.Error(Trial.ReadCode(reply))
                : null,
            (_, not RequestTable.S3, _) => body as JsonObject,
            (_, _, "PutObject" or "CopyObject" or "DeleteObject") => new JsonObject(),
            (_, _, "GetObject") => new JsonObject { ["Body"] = $"{body}" },
            (_, _, "HeadObject") => new JsonObject { ["Size"] = reply.Raw?["content-length"]?.DeepClone() },
            _ => null,
        };
        if (request.Remove("Bucket") && request["CopySource"] is { } source)
            request["CopySource"] = $"{source}".Split('/', 2)[^1];
        var written = $"{request["Body"]}";
        return answer is null || written.Length > MaxBody || !Ascii.IsValid(written)
            ? []
            : [OperationValue.Of(reply.Sent.Operation), ServiceHistory.Format(request), ServiceHistory.Format(answer)];
    }

    private static OperationValue ConvertRedis(JsonNode? reply) => reply switch
    {
        null => OperationValue.Nil,
        JsonArray items => OperationValue.Of([.. items.Select(ConvertRedis)]),
        JsonObject tagged when tagged[ReplyJson.Error] is { } error => RedisHistory.Error($"{error}"),
        JsonObject tagged => ConvertRedis(tagged[ReplyJson.Status]),
        JsonValue value when value.TryGetValue(out long number) => OperationValue.Of(number),
        _ => OperationValue.Of($"{reply}"),
    };
}

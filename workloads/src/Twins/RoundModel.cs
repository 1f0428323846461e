using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Checks one round of a request file against its protocol's model, up to the first unsupported request. This catches
/// replies that the file allows individually but that contradict earlier ones.
/// </summary>
/// <param name="space">The round's namespace. The model knows nothing about keys outside it.</param>
/// <param name="otherBugs">The signatures of the other bugs that the build is known to have.</param>
internal sealed class RoundModel(string space, IReadOnlySet<string> otherBugs)
{
    private readonly List<Operation> _history = [];
    private readonly List<(RequestRow Row, int End)> _rows = [];
    private string? _protocol;
    private bool _isTruncated;

    /// <summary>Adds a row, with the times at which it was sent and answered.</summary>
    public void Add(RowReply sent, TimeSpan began, TimeSpan ended)
    {
        _protocol ??= sent.Row.Protocol;
        if (_isTruncated || sent.Sides is [[{ Sent.Operation: Request.Sleep or "CreateBucket" }]])
            return;
        var sides = sent.Sides.Select(side => _protocol == sent.Row.Protocol ? ListCalls(side) : [null]).ToList();

        // Of several calls on one side of a race, it is not known which overlapped the other side.
        _isTruncated = sides.Exists(calls => calls.Contains(null) || (sides.Count > 1 && calls.Count > 1));
        if (_isTruncated)
            return;
        var waves = sides.SelectMany(calls => calls.OfType<Exchange>()).Chunk(sides.Count).ToList();
        foreach (var (at, wave) in waves.Index())
        {
            var first = _history.Count;
            foreach (var call in wave)
                Record(_history.Count, OperationType.Invoke, call, began);
            foreach (var (side, call) in wave.Index())
                Record(first + side, call.Outcome, call, at == waves.Count - 1 ? ended : began);
        }

        _rows.Add((sent.Row, _history.Count));
    }

    /// <summary>
    /// Returns the model's first violation, or null. Ignores the violation if the request file expects one exact reply,
    /// or gives no expected reply for a non-Redis request.
    /// </summary>
    public Finding? FindViolation()
    {
        if (Check(_history.Count) is null)
            return null;
        var (row, finding) = _rows.Select(one => (one.Row, Check(one.End))).First(one => one.Item2 is not null);
        return row.Right switch
        {
            [var only] when !only.Contains("{}", StringComparison.Ordinal) => null,

            // An AWS reply has many fields that the row may have good reason to ignore.
            [] when row.Protocol != RequestTable.Redis => null,
            _ => finding,
        };
    }

    private Finding? Check(int count)
    {
        if (count == 0 || HistoryModelCatalogue.Find(_protocol!) is not { } model)
            return null;
        var check = model.Begin(new CheckRequest { All = true });
        foreach (var operation in _history.Take(count))
            check.Add(operation);
        var result = check.Decide(SearchLimits.Default, CancellationToken.None).Result;
        return result.Findings.FirstOrDefault(finding => result.Verdict == Verdict.Invalid && !finding.IsDoubt
            && !otherBugs.Contains(Signatures.Join(finding.Kind, finding.Variant)));
    }

    private void Record(int process, OperationType type, Exchange call, TimeSpan time) => _history.Add(new()
    {
        Index = _history.Count,
        Time = (long)time.TotalNanoseconds + _history.Count,
        Process = process,
        Type = type,
        Function = call.Function,
        Value = OperationValue.Of([.. call.Steps.Select(step =>
            OperationValue.Of([.. step[..^1], type == OperationType.Ok ? step[^1] : OperationValue.Nil]))]),
    });

    /// <summary>Converts one client's replies to model operations, with null for each unsupported one.</summary>
    private List<Exchange?> ListCalls(List<Reply> side) => side switch
    {
        _ when _protocol != RequestTable.Redis => side.ConvertAll(ConvertAws),
        [{ Sent.Inside: { } inside }, ..] =>
            [ConvertRedis(inside == Request.Multi ? RedisHistory.Multi : RedisHistory.Script, side)],
        [{ Sent.Operation: Request.Multi }, .. var queued, { Sent.Operation: "EXEC" } end] =>
        [
            ConvertRedis(
                RedisHistory.Multi,
                [.. queued.Select((one, at) =>
                    one with { Raw = end.Raw is JsonArray replies ? replies.ElementAtOrDefault(at) : end.Raw })]),
        ],
        _ => side.ConvertAll(one => ConvertRedis(RedisHistory.Command, [one])),
    };

    /// <summary>
    /// Converts Redis replies to a model operation, or null if unsupported. Any error except WRONGTYPE makes the
    /// outcome unknown.
    /// </summary>
    private Exchange? ConvertRedis(string function, List<Reply> replies)
    {
        var isCovered = replies.Select(reply => new RedisCommand([.. RedisWords.List(reply.Sent)]))
            .All(one => one.IsCovered && one.Keys.All(key => key.Contains(space, StringComparison.Ordinal)));
        var hasFailed =
            replies.Exists(reply => reply.IsError && !$"{reply.Raw}".Contains("WRONGTYPE", StringComparison.Ordinal));
        var steps = replies.ConvertAll(reply => ModelOpinion.CreateStep(RequestTable.Redis, reply));
        return isCovered ? new(function, hasFailed ? OperationType.Info : OperationType.Ok, steps) : null;
    }

    private Exchange? ConvertAws(Reply reply)
    {
        if (!reply.Sent.Arguments.Contains(space, StringComparison.Ordinal) || reply.Sent.HalfCloses)
            return null;
        if (ModelOpinion.CreateStep(_protocol!, reply) is [_, ..] step)
            return new(ServiceHistory.Request, OperationType.Ok, [step]);
        var blank = reply with { Raw = new JsonObject { [ReplyJson.Body] = new JsonObject() } };
        return reply.IsError && ModelOpinion.CreateStep(_protocol!, blank) is [_, ..] request
            ? new(ServiceHistory.Request, OperationType.Info, [request])
            : null;
    }

    private sealed record Exchange(string Function, OperationType Outcome, List<OperationValue[]> Steps);
}

using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services.S3;

/// <summary>
/// The specification of the S3 API for one bucket. An object's row holds the seed text and size of its body.
/// </summary>
internal sealed class S3Specification : IServiceSpecification
{
    private const int MaxKeys = 1000, MaxKeyBytes = 1024, MaxSize = 64 << 20;
    private const string NoSuchKey = "NoSuchKey";

    private static readonly Deviation CopiesNothing = new("CopyObject does not copy", "A copy stores an empty object.");

    /// <summary>A cache of GetObject replies, since the search evaluates the same large read in many states.</summary>
    private readonly Dictionary<(string Text, int Offset, int Length), JsonObject> _bodies = [];

    private string? _bucket;

    public IReadOnlyList<ServiceStep> Parse(ServiceExchange exchange)
    {
        var (operation, request, reply) = (exchange.Operation, exchange.Request, exchange.Reply);
        if ((string?)request[S3Bucket.Member] is not { } bucket)
            return [OnObjects(operation, request, reply)];
        if (bucket != (_bucket ??= bucket))
            throw new NotInModelException("a second Bucket");
        if (operation == "CreateBucket")
            return [S3Bucket.Create(reply)];
        var rest = request.DeepClone().AsObject();
        rest.Remove(S3Bucket.Member);
        var deletes = operation == "DeleteBucket";
        return [S3Bucket.Require(deletes ? S3Bucket.Delete(reply) : OnObjects(operation, rest, reply), reply, deletes)];
    }

    private ServiceStep OnObjects(string operation, JsonObject request, JsonObject? reply) => operation switch
    {
        "PutObject" => Put(request, reply),
        "CopyObject" => Copy(request, reply),
        "DeleteObject" => Delete(RowOf(request), reply),
        "GetObject" => Get(request, reply),
        "HeadObject" => Read(RowOf(request), reply, body => new JsonObject { ["Size"] = body[1].Integer }),
        "ListObjectsV2" => List(request, reply),
        _ => throw new NotSupportedException(),
    };

    /// <summary>
    /// Validates a request and returns its object's row name: the key plus NUL, so that no row name is a prefix of
    /// another.
    /// </summary>
    private static string RowOf(JsonObject request, params string[] otherMembers)
    {
        request.AllowOnly(["Key", .. otherMembers]);
        var key = request["Key"].Text();
        return Encoding.UTF8.GetByteCount(key) is 0 or > MaxKeyBytes || key.Contains('\0', StringComparison.Ordinal)
            ? throw new NotInModelException("such a Key")
            : $"{key}\0";
    }

    private static ServiceStep Put(JsonObject request, JsonObject? reply)
    {
        var (row, text) = (RowOf(request, "Body", "Size", "IfNoneMatch"), request["Body"].Text());
        var size = (int?)request["Size"] ?? text.Length;
        var isConditional = request["IfNoneMatch"] is not null;
        if (size is < 0 or > MaxSize || (isConditional && request["IfNoneMatch"].Text() != "*"))
            throw new NotInModelException("such a Size or IfNoneMatch");
        if (text.Any(letter => letter > byte.MaxValue))
            throw new NotInModelException("a Body beyond Latin-1");
        return new ServiceStep([row], (rows, context) => Transition.Of(
            context.Seen(reply),
            isConditional && !rows[row].IsNil
                ? (rows, ServiceHistory.Error("PreconditionFailed"))
                : (rows.With(row, OperationValue.Of(OperationValue.Of(text), size)), new JsonObject())))
        {
            IsOverwrite = !isConditional,
        };
    }

    private static ServiceStep Copy(JsonObject request, JsonObject? reply)
    {
        var (target, source) = (RowOf(request, "CopySource"), $"{request["CopySource"].Text()}\0");
        return new ServiceStep([target, source], (rows, context) =>
        {
            if (context.IsEnabled(CopiesNothing))
            {
                var nothing = OperationValue.Of(OperationValue.Of(""), 0);
                return Transition.Of(context.Seen(reply), (rows.With(target, nothing), new JsonObject()));
            }

            var outcomes = new List<(Rows, JsonObject)>();
            if (rows[source].IsNil)
                outcomes.Add((rows, ServiceHistory.Error(NoSuchKey)));
            if (source == target)
                outcomes.Add((rows, ServiceHistory.Error("InvalidRequest")));
            if (outcomes.Count == 0)
                outcomes.Add((rows.With(target, rows[source]), []));
            return Transition.Of(context.Seen(reply), outcomes);
        });
    }

    private static ServiceStep Delete(string row, JsonObject? reply) =>
        new([row], (rows, context) =>
            Transition.Of(context.Seen(reply), (rows.With(row, OperationValue.Nil), new JsonObject())))
        {
            IsOverwrite = true,
        };

    /// <summary>Parses ListObjectsV2. <c>IsTruncated</c> is not checked on a full final page.</summary>
    private static ServiceStep List(JsonObject request, JsonObject? reply)
    {
        request.AllowOnly("Prefix", "StartAfter", "MaxKeys", "PageSize");
        var (prefix, after) = ((string?)request["Prefix"] ?? "", (string?)request["StartAfter"]);
        var limit = ((int?)request["MaxKeys"] ?? MaxKeys) is > 0 and <= MaxKeys and var most
            ? most
            : throw new NotInModelException("such a MaxKeys");
        return new ServiceStep([prefix], (rows, context) =>
        {
            var found = rows.Under(prefix)
                .Where(row => Utf8Order.Instance.Compare(row.Key[..^1], after) > 0)
                .OrderBy(row => row.Key, Utf8Order.Instance)
                .Select(row => new JsonObject { ["Key"] = row.Key[..^1], ["Size"] = row.Value[1].Integer })
                .ToList();
            var expected = new JsonObject { ["Contents"] = new JsonArray([.. found.Take(limit)]) };
            if (found.Count != limit)
                expected["IsTruncated"] = found.Count > limit;
            return Transition.Of(context.Seen(reply), (rows, expected));
        })
        {
            IsReadOnly = true,
        };
    }

    private static ServiceStep Read(string row, JsonObject? reply, Func<OperationValue, JsonObject> answer) =>
        new([row], (rows, context) =>
            Transition.Of(
                context.Seen(reply), (rows, rows[row].IsNil ? ServiceHistory.Error(NoSuchKey) : answer(rows[row]))))
        {
            IsReadOnly = true,
        };

    /// <summary>Parses <c>bytes=FIRST-LAST</c>. If FIRST is omitted, LAST is a suffix length.</summary>
    private static (int? First, int? Last) ParseRange(string range)
    {
        var (first, last) = range.Split('=', '-') is ["bytes", var from, var to] ? (Bound(from), Bound(to)) : default;
        return (first ?? last) is null || first > last ? throw new NotInModelException("such a Range") : (first, last);

        static int? Bound(string digits) =>
            digits.Length == 0 ? null : int.Parse(digits, NumberStyles.None, CultureInfo.InvariantCulture);
    }

    private ServiceStep Get(JsonObject request, JsonObject? reply)
    {
        var row = RowOf(request, "Range");
        if (request["Range"] is not { } range)
            return Read(row, reply, body => Describe(body, 0, (int)body[1].Integer!.Value));
        var (first, last) = ParseRange(range.Text());
        return Read(row, reply, body =>
        {
            var size = (int)body[1].Integer!.Value;
            var offset = first ?? Math.Max(0, size - last!.Value);
            var end = first is null || last is null ? size : Math.Min(size - 1, last.Value) + 1;
            return offset < end ? Describe(body, offset, end - offset) : ServiceHistory.Error("InvalidRange");
        });
    }

    private JsonObject Describe(OperationValue body, int offset, int length)
    {
        var text = body[0].Text!;
        if (!_bodies.TryGetValue((text, offset, length), out var reply))
            _bodies[(text, offset, length)] = reply = S3Bodies.Describe(S3Bodies.Create(text, offset, length));
        return reply;
    }
}

using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>The requests with which the step <c>fill all</c> stores every kind of row, and reads them back.</summary>
/// <remarks>
/// Every value is made of marks, and a read is right if its reply has exactly the expected ones. No collection is
/// emptied (C-01). The writes take fewer log entries than lie between two snapshots, and no read writes.
/// </remarks>
/// <param name="depth">The number of the step, which is part of every name.</param>
internal sealed partial class RowKinds(int depth)
{
    public const string Raw = "RawKV";

    /// <summary>More than two batches of a rewrite that takes 1,000 rows at a time.</summary>
    private const int Fields = 2100;

    private const int LargeMarks = 2000, LongKey = 2000;

    /// <summary>The key under which a life's audit knows <see cref="Secret"/>.</summary>
    public string SecretKey => $"s.{depth}-all";

    /// <summary>The beginning of every mark that must not be readable after a cutover.</summary>
    public string Secret { get; } = Convert.ToHexString(LifeKeys.Derive($"all {depth}"))[..32];

    public List<Kind> All => field ??= [.. ListRaw(), .. ListRedis(), .. ListDynamo(), .. ListS3(), CreateQueue()];

    /// <summary>Matches the marks of values, those of members and empty rows, and the length of a queue.</summary>
    [GeneratedRegex(
        @"([0-9A-F]{32}|name)-[a-z0-9]+\.|(?<=NumberOfMessages"":\s*"")[0-9]+", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Mark { get; }

    public static List<string> ListMarks(string text) =>
        [.. Mark.Matches(text).Select(match => match.Value).Order(StringComparer.Ordinal)];

    private static Call Redis(params string[] words) => new(RequestTable.Redis, words);

    private static Call Http(string protocol, string operation, string json) => new(protocol, operation, json);

    private string Value(string name) => $"{Secret}-{name}.";

    private string Large() => string.Concat(Enumerable.Range(0, LargeMarks).Select(at => Value($"{at}")));

    private IEnumerable<Kind> ListRaw()
    {
        var (own, far, large) = ($"u.{depth}.", new string('k', LongKey), Large());
        yield return new("a raw key", [Put($"{own}a", Value("a"))], Get($"{own}a"), Value("a"));
        yield return new(
            "an overwritten raw key",
            [Put($"{own}b", Value("first")), Put($"{own}b", Value("second")), Put($"{own}b", Value("b"))],
            Get($"{own}b"),
            Value("b"));
        yield return new(
            "a deleted raw key", [Put($"{own}c", Value("c")), new(Raw, "RawDelete", $"{own}c")], Get($"{own}c"), "");
        yield return new("a large raw value", [Put($"{own}d", large)], Get($"{own}d"), large);
        yield return new("a long raw key", [Put($"{own}e{far}", Value("e"))], Get($"{own}e{far}"), Value("e"));
        yield return new("a binary raw key", [Put($"{own}f\0\xff", Value("f"))], Get($"{own}f\0\xff"), Value("f"));
        yield return new(
            "a scan of raw keys, one of them empty",
            [Put($"{own}name-empty.", "")],
            Scan(own),
            $"{Value("a")}{Value("b")}{large}{Value("e")}{Value("f")}name-empty.");
        foreach (var prefix in (string[])[RowNames.Registry, RowNames.RewriteCursor, RowNames.Metadata])
        {
            var start = $"{prefix}client.{depth}.";
            yield return new($"a raw key in {prefix}", [Put($"{start}a", Value("g"))], Get($"{start}a"), Value("g"));
            yield return new($"a scan of raw keys in {prefix}", [], Scan(start), Value("g"));
        }

        static Call Put(string key, string value) => new(Raw, "RawPut", key, value);

        static Call Get(string key) => new(Raw, "RawGet", key);

        static Call Scan(string start) => new(Raw, "RawScanAt", start, $"{start[..^1]}/");
    }

    private IEnumerable<Kind> ListRedis()
    {
        var (one, two, own, large) = (Value("one"), Value("two"), $"v.{depth}.", Large());
        var values = Enumerable.Range(0, Fields).Select(at => Value($"{at}")).ToList();
        yield return Create("an expired string", "a", [["SET", one, "PX", "1"]], ["GET"], "");
        yield return Create("an overwritten string", "b", [["SET", one], ["SET", two]], ["GET"], two);
        yield return Create("a deleted string", "c", [["SET", one], ["DEL"]], ["GET"], "");
        yield return Create("a string that will expire", "d", [["SET", one, "EX", "864000"]], ["GET"], one);
        yield return Create("a large string", "e", [["SET", large]], ["GET"], large);
        yield return Create("a list", "f", [["RPUSH", one, two], ["LPOP"]], ["LRANGE", "0", "-1"], two);
        yield return Create(
            "a set", "g", [["SADD", "name-a.", "name-b."], ["SREM", "name-a."]], ["SMEMBERS"], "name-b.");
        yield return Create("a sorted set", "h", [["ZADD", "1", "name-a."]], ["ZRANGE", "0", "-1"], "name-a.");
        yield return Create("a stream", "i", [["XADD", "1-1", "v", one]], ["XRANGE", "-", "+"], one);
        yield return Create(
            "a large hash",
            "j",
            [["HSET", .. values.SelectMany((value, at) => (string[])[$"f{at:0000}", value])], ["HDEL", "f0000"]],
            ["HGETALL"],
            string.Concat(values.Skip(1)));

        // Each command gets the key as its first argument.
        Kind Create(string name, string key, string[][] writes, string[] read, string expected) => new(
            name,
            [.. writes.Select(words => Redis([words[0], own + key, .. words[1..]]))],
            Redis([read[0], own + key, .. read[1..]]),
            expected);
    }

    private IEnumerable<Kind> ListDynamo()
    {
        var table = $"\"TableName\":\"kinds-{depth}-table\"";
        var create = Call("CreateTable", """
            "KeySchema":[{"AttributeName":"k","KeyType":"HASH"}],
            "AttributeDefinitions":[{"AttributeName":"k","AttributeType":"S"}]
            """);
        yield return new(
            "an overwritten item", [create, Put("a", "first"), Put("a", "a")], Name("GetItem", "a"), Value("a"));
        yield return new("a deleted item", [Put("b", "b"), Name("DeleteItem", "b")], Name("GetItem", "b"), "");
        yield return new("a scan of a table", [], Call("Scan", "\"Limit\":9"), Value("a"));

        Call Call(string operation, string fields) => Http(RequestTable.Dynamo, operation, $"{{{table},{fields}}}");

        Call Put(string key, string value) =>
            Call("PutItem", $$$""" "Item":{"k":{"S":"{{{key}}}"},"v":{"S":"{{{Value(value)}}}"}} """);

        Call Name(string operation, string key) => Call(operation, $$$""" "Key":{"k":{"S":"{{{key}}}"}} """);
    }

    private IEnumerable<Kind> ListS3()
    {
        var (first, large) = (Value("first"), Large());
        yield return new(
            "an overwritten object",
            [Call("CreateBucket"), Call("PutObject", "name-a.", first), Call("PutObject", "name-a.", large)],
            Call("GetObject", "name-a."),
            large);
        yield return new(
            "a bucket with an empty and a deleted object, and an open upload",
            [
                Call("PutObject", "name-b.", ""), Call("PutObject", "name-c.", first), Call("DeleteObject", "name-c."),
                Call("CreateMultipartUpload", "name-d."),
            ],
            Call("ListObjectsV2"),
            "name-a.name-b.");

        Call Call(string operation, string? key = null, string? body = null) => Http(
            RequestTable.S3,
            operation,
            new JsonObject { ["Bucket"] = $"kinds-{depth}-bucket", ["Key"] = key, ["Body"] = body }.ToJsonString());
    }

    /// <summary>A receipt is a write, so only the disk shows the message's body.</summary>
    private Kind CreateQueue()
    {
        var (name, body) = ($"kinds-{depth}-queue.fifo", Value("a"));
        var create = $$$"""{"QueueName":"{{{name}}}","Attributes":{"FifoQueue":"true"}}""";
        return new(
            "a queue",
            [
                Http(RequestTable.Sqs, "CreateQueue", create),
                Call("SendMessage", $""" "MessageBody":"{body}","MessageGroupId":"a","MessageDeduplicationId":"a" """),
            ],
            Call("GetQueueAttributes", """ "AttributeNames":["ApproximateNumberOfMessages"] """),
            "NumberOfMessages\":\"1");

        Call Call(string operation, string fields) =>
            Http(RequestTable.Sqs, operation, $$"""{"QueueUrl":"http://localhost/{{name}}",{{fields}}}""");
    }

    /// <param name="Words">A command and its arguments, or an operation and its JSON.</param>
    internal sealed record Call(string Protocol, params string[] Words);

    /// <param name="Expected">A text with the marks that the reply to the read must have.</param>
    internal sealed record Kind(string Name, Call[] Writes, Call Read, string Expected);
}

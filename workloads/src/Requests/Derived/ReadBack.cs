using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Workloads.Requests.Derived;

/// <summary>
/// Appends reads of the existence, type, TTL and contents of every key, table, bucket or queue that a sequence used.
/// </summary>
internal static partial class ReadBack
{
    /// <summary>
    /// For each Redis type, the commands that create it and those that read it. The first read returns the contents.
    /// </summary>
    private static readonly (string[] Writers, string[] Reads)[] Types =
    [
        (["SET", "SETEX", "SETNX", "INCR", "RawPut"], ["GET"]),
        (["LPUSH", "RPUSH", "RPOPLPUSH"], ["LRANGE 0 -1", "LLEN"]),
        (["HSET", "HMSET", "HINCRBY"], ["HGETALL", "HLEN"]),
        (["SADD"], ["SMEMBERS", "SCARD"]),
        (["ZADD", "ZINCRBY"], ["ZRANGE 0 -1 WITHSCORES", "ZCARD", "ZRANGEBYSCORE -inf +inf"]),
        (["XADD"], ["XRANGE - +", "XLEN"]),
        (["PFADD"], ["PFCOUNT"]),
    ];

    [GeneratedRegex("""(?<="(TableName|QueueName|Bucket)": ?")\$\{ns\}[\w.-]*(?=")""",
        RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Created { get; }

    public static RequestSequence AddTo(RequestSequence sequence)
    {
        var rows = sequence.Requests[..^sequence.FinalReads.Length].ToList();

        // The first connection may be closed, subscribed, or in a transaction.
        var connection = rows.Exists(row => row.Operation is "QUIT" or "SUBSCRIBE" or Request.Multi) ? 8 : 0;
        var isRedis = sequence.Table.Protocol == RequestTable.Redis;
        var reads = (isRedis ? ListRedis(rows, sequence.IsDerived) : rows.SelectMany(ListAws))
            .Except(sequence.FinalReads.Select(read => new Request(read.Operation, read.Arguments)))
            .Select(read => read with { Connection = connection }).ToList();
        return sequence with
        {
            Requests = sequence.Requests.AddRange(reads),
            FinalReads = sequence.FinalReads.AddRange(reads),
        };
    }

    /// <summary>
    /// Lists reads of each Redis key that the requests use. If <c>isDerived</c>, omits the length reads, which such
    /// sequences already contain.
    /// </summary>
    private static IEnumerable<Request> ListRedis(List<Request> rows, bool isDerived)
    {
        var commands = rows.Where(row => row.Operation is not ("KEYS" or "SCAN" or "RawScanAt"))
            .SelectMany(row => ArgumentVariants.ListWords(row), (row, word) => (row.Operation, Key: word))
            .Where(one => one.Key.Contains("${ns}", StringComparison.Ordinal) && !one.Key.StartsWith('"'))
            .ToLookup(one => one.Key, one => one.Operation, StringComparer.Ordinal);
        if (commands.Count > 0)
            yield return new("EXISTS", string.Join(' ', commands.Select(key => key.Key)));
        foreach (var key in commands)
        {
            yield return new("TYPE", key.Key);
            yield return new("PTTL", key.Key);
            var hasAnyType = key.Any(operation => operation is Request.Script or "RENAME");
            var writers = hasAnyType ? rows.Select(row => row.Operation) : key;
            var reads = Types.Where(type => writers.Any(name => name == Request.Script || type.Writers.Contains(name)))
                .SelectMany(type => isDerived ? type.Reads[..1] : type.Reads);
            foreach (var (read, range) in reads.Select(TableReader.SplitWord))
                yield return new(read, $"{key.Key} {range}".TrimEnd());
        }
    }

    private static Request[] ListAws(Request row) => (row.Operation, Created.Match(row.Arguments).Value) switch
    {
        (_, "") => [],
        ("CreateTable", var name) => [new("Scan", $$"""{"TableName":"{{name}}","ConsistentRead":true}""")],
        ("CreateBucket", var name) => [new("ListObjectsV2", $$"""{"Bucket":"{{name}}"}""")],
        ("CreateQueue", var name) =>
        [
            new(
                "GetQueueAttributes",
                $$"""{"QueueUrl":"http://localhost/123456789012/{{name}}","AttributeNames":["All"]}"""),
        ],
        _ => [],
    };
}

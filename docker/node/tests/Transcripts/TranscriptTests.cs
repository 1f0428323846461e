using System.Text.Json.Nodes;

namespace Elastickv.Node.Tests.Transcripts;

/// <summary>
/// Holds the upstream profile to what the real elastickv answered. The recordings in <c>Upstream/Transcripts</c> are
/// cut to the kinds of request that a workload or fault sends, and the lines around them that need nothing else. Each
/// goes through its cases at the leader and again at a follower. Replies that show an open bug are excluded.
/// </summary>
[Parallelizable(ParallelScope.Children)]
public sealed class TranscriptTests
{
    private const string Leader = "leader", Follower = "follower";

    /// <summary>The lines whose reply must differ from the recording, by transcript. All others must match.</summary>
    private static readonly (string Transcript, int[] Lines, string Reason)[] Exclusions =
    [
        ("redis", [106, 1308], "U-20: a name given twice is counted twice"),
        ("redis", [344, 1546],
            "no U-number: an emptied list still exists, so DEL counts it; no workload reads that count"),
        ("redis-scripts", [28], "U-36: a failed RPOPLPUSH in a script loses its element"),
        ("dynamodb-more", [64, 66, 67, 156, 158, 159], "U-33: every segment of a Scan returns the whole table"),
        ("dynamodb-more", [86, 87, 178, 179], "U-21: a missing attribute equals every value"),
        ("dynamodb-more", [91, 92, 183, 184], "U-34: a negative number is not subtracted"),
        ("sqs-more", [23, 30, 58, 70, 75, 150, 157, 185, 197, 202], "U-32: a partitioned queue counts no messages"),
        ("sqs", [36, 165], "the message has attributes, which this node lacks and no workload sends"),
        ("dynamodb-more", [33, 34, 36, 125, 126, 128], "this node refuses an empty or mistyped index key"),
        ("dynamodb-more", [79, 171], "this node lacks ReturnValuesOnConditionCheckFailure"),
        ("sqs-more", [3, 5, 11, 12, 130, 132, 138, 139], "the same refusals in other words"),
    ];

    /// <summary>
    /// Lines that only prepare a key with a command or option that this node lacks, and a request with the same effect
    /// and reply.
    /// </summary>
    private static readonly (string Transcript, int Line, string Request)[] Substitutions =
    [
        ("scan", 11, "SETNX l:p a"),
        ("scan", 49, "SETNX f:p a"),
    ];

    /// <summary>The Redis commands that workloads and faults send.</summary>
    private static readonly string[] Commands =
        ("PING INFO HELLO GET SET INCR DEL EXISTS TYPE TTL PTTL EXPIRE PEXPIRE MULTI EXEC EVAL EVALSHA RPUSH LPUSH "
        + "LPOP RPOP BLPOP LRANGE HSET HMGET SADD SREM SMEMBERS ZADD ZREM ZINCRBY ZRANGE ZRANGEBYSCORE BZPOPMIN XADD "
        + "XLEN XRANGE XREAD ZPOPMIN SCAN PUBLISH").Split(' ');

    private UpstreamCluster _cluster = null!;
    private UpstreamCluster _withoutMaps = null!;

    [OneTimeSetUp]
    public async Task StartClusters()
    {
        Task<UpstreamCluster> withoutMaps = UpstreamCluster.StartAsync(hasHttpMaps: false);
        _cluster = await UpstreamCluster.StartAsync(hasHttpMaps: true);
        _withoutMaps = await withoutMaps;
    }

    [OneTimeTearDown]
    public async Task StopClusters()
    {
        await _cluster.DisposeAsync();
        await _withoutMaps.DisposeAsync();
    }

    /// <summary>The halves run in the recorded order, since they share the nodes' script caches.</summary>
    [Test]
    [Category("Nightly")]
    public async Task Redis_replies_are_the_recorded_ones()
    {
        // Each half also uses the other node, to wake a client that waits.
        const int FollowerHalf = 1203;
        foreach (var via in new[] { Leader, Follower })
        {
            List<TranscriptLine> lines = Read("redis")
                .FindAll(line => (line.Number < FollowerHalf || line.Topic == "subscribe" ? Leader : Follower) == via);
            using var replay = new RedisReplay(_cluster);

            AssertOnlyExcluded("redis", lines, await replay.RunAsync(lines));
        }
    }

    [Test]
    public async Task Scan_and_script_replies_are_the_recorded_ones()
    {
        List<TranscriptLine> lines = Read("scan");
        using var replay = new RedisReplay(_withoutMaps);

        AssertOnlyExcluded("scan", lines, await replay.RunAsync(lines));

        // Only now, because a scan would show their keys.
        lines = Read("redis-scripts");
        AssertOnlyExcluded("redis-scripts", lines, await replay.RunAsync(lines));
    }

    [Test]
    [Category("Nightly")]
    public async Task Http_responses_are_the_recorded_ones(
        [Values("dynamodb", "s3", "sqs", "dynamodb-more", "sqs-more")] string name,
        [Values(Leader, Follower)] string via)
    {
        List<TranscriptLine> lines = Read(name).FindAll(line => line.Via == via);
        using var replay = new HttpReplay(_cluster);

        AssertOnlyExcluded(name, lines, await replay.RunAsync(name.Split('-')[0], lines));
    }

    [Test]
    public async Task A_follower_without_a_leader_map_answers_503([Values("dynamodb", "s3", "sqs")] string protocol)
    {
        List<TranscriptLine> lines = Read("no-leader-maps").FindAll(line => line.Topic == protocol);
        using var replay = new HttpReplay(_withoutMaps);

        AssertOnlyExcluded("no-leader-maps", lines, await replay.RunAsync(protocol, lines));
    }

    [Test]
    public void The_replayed_transcripts_cover_every_command_that_the_suite_sends([Values(Leader, Follower)] string via)
    {
        IEnumerable<string> replayed = Read("redis").Concat(Read("scan"))
            .Where(line => line.Via == via)
            .SelectMany(line => RedisReplay.Words(line).Take(1));

        Assert.That(Commands.Except(replayed, StringComparer.Ordinal), Is.Empty);
    }

    private static List<TranscriptLine> Read(string transcript)
    {
        List<TranscriptLine> lines = TranscriptLine.Read(transcript);
        foreach ((_, int number, string request) in Substitutions.Where(one => one.Transcript == transcript))
            lines.Single(line => line.Number == number).Json["request"] =
                new JsonArray([.. request.Split(' ').Select(word => (JsonNode)word)]);

        return lines;
    }

    private static void AssertOnlyExcluded(string transcript, List<TranscriptLine> lines, List<Difference> differences)
    {
        int[] excluded = [.. Exclusions.Where(one => one.Transcript == transcript).SelectMany(one => one.Lines)
            .Intersect(lines.Select(line => line.Number))];

        Assert.That(lines, Is.Not.Empty);
        Assert.That(string.Join('\n', differences.Where(difference => !excluded.Contains(difference.Line))), Is.Empty);
        Assert.That(
            excluded.Except(differences.Select(difference => difference.Line)),
            Is.Empty,
            "these match now; remove their exclusions");
    }
}

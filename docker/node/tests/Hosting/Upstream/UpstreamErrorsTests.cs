using Elastickv.Node.Dynamo;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.S3.Values;
using Elastickv.Node.Seams;
using Elastickv.Node.Sqs;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Redis;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Node.Tests.Hosting.Upstream;

/// <summary>The fixed texts that hide why a DynamoDB, S3, SQS or RawKV request failed.</summary>
public sealed class UpstreamErrorsTests
{
    private const string LostLeadership = "NOTLEADER leadership lost";
    private const string BrokenForward = "NOTLEADER connection to leader a:1 lost after sending: EOF";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    [TestCase(LostLeadership, false, 409, 409)]
    [TestCase(LostLeadership, true, 500, 500)]
    [TestCase(BrokenForward, false, 409, 500)]
    [TestCase(BrokenForward, true, 503, 500)]
    [TestCase(ErrorReplies.LeaderNotFound, false, 503, 503)]
    [TestCase(ErrorReplies.RetryLimit, false, 500, 409)]
    public void A_failure_of_the_cluster_has_the_status_of_its_outcome(string error, bool isRead, int json, int s3)
    {
        var answer = InnerAnswer.Of(RouteOutcome.Failed(error), "REFUSED ") with { IsRead = isRead };

        var (dynamo, sqs) = (new UpstreamDynamoDialect().Failed(answer), new UpstreamSqsDialect().Failed(answer));

        Assert.That((dynamo.Status, sqs.Status), Is.EqualTo((json, json)));
        Assert.That(dynamo.ErrorType == "OperationOutcomeUnknown", Is.EqualTo(json == 409));
        Assert.That(UpstreamS3Dialect.Instance.Failed(answer, "PutObject", []).Status, Is.EqualTo(s3));
    }

    [Test]
    public async Task A_raw_write_without_a_leader_is_not_admitted()
    {
        await using var cluster = new TestCluster(3) { Adjust = Recordings.AsUpstream };
        await cluster.StartAsync(0);
        using var rpc = new RpcClient();
        var put = new RawPutRequest { Key = ByteString.CopyFromUtf8("k") };

        var error = await Assert.ThrowsAsync<RpcException>(() => rpc.CallAsync(
            cluster.Address(0),
            (calls, options) => new RawKV.RawKVClient(calls).RawPutAsync(put, options),
            Limit,
            CancellationToken.None));

        Assert.That((error!.Code, error.Message), Is.EqualTo((RpcCode.Unavailable, "Route unavailable")));
    }

    [Test]
    public async Task A_split_is_refused_unless_it_is_allowed()
    {
        await using var cluster = new TestCluster(1) { Adjust = options => options with { AllowsSplits = false } };
        await cluster.StartAllAsync();
        using var rpc = new RpcClient();

        var error = await Assert.ThrowsAsync<RpcException>(() => rpc.CallAsync(
            cluster.Address(0),
            (calls, options) => new Distribution.DistributionClient(calls).SplitRangeAsync(new(), options),
            Limit,
            CancellationToken.None));

        Assert.That(error!.Code, Is.EqualTo(RpcCode.Unauthenticated));
        Assert.That(error.Message, Does.EndWith("split migration requires a configured migration token"));
    }

    [Test]
    public async Task A_failed_decryption_is_shown_by_Redis_logged_by_S3_and_SQS_and_counted_for_all()
    {
        const string Hidden = "\"message\":\"internal error\"";
        const string Cause = "\"store: decrypt value: store: encrypted value failed integrity check";
        var ports = FreePorts.Take(4);
        var isDamaged = new TaskCompletionSource();
        await using var cluster = new TestCluster(1)
        {
            IsCapable = true,
            Seams = NodeSeams.Correct with { Values = sealer => new Damaging(sealer, isDamaged.Task) },
            Adjust = options => Recordings.AsUpstream(options) with
            {
                DynamoAddress = $"127.0.0.1:{ports[0]}",
                S3Address = $"127.0.0.1:{ports[1]}",
                SqsAddress = $"127.0.0.1:{ports[2]}",
                MetricsAddress = $"127.0.0.1:{ports[3]}",
            },
        };
        await cluster.StartAllAsync();
        using var rollout = new RolloutClient(cluster);
        await rollout.BootstrapAsync(1, 2);
        await rollout.EnableStorageAsync();
        await cluster.SetAsync("k", "v");
        await SendAsync(ports[0], "POST /", "DynamoDB_20120810.CreateTable", """
            {"TableName":"table","KeySchema":[{"AttributeName":"k","KeyType":"HASH"}],
             "AttributeDefinitions":[{"AttributeName":"k","AttributeType":"S"}],"BillingMode":"PAY_PER_REQUEST"}
            """);
        await SendAsync(ports[1], "PUT /bucket");
        await SendAsync(ports[2], "POST /", "AmazonSQS.CreateQueue", """{"QueueName":"queue"}""");
        Assert.That(await SendAsync(ports[3], "GET /metrics"), Does.Not.Contain("decrypt_failures_total"));
        isDamaged.SetResult();

        Assert.That(await SendAsync(ports[0], "POST /", "DynamoDB_20120810.ListTables", "{}"), Does.Contain(Hidden));
        Assert.That(cluster.Log.ToString(), Does.Not.Contain("integrity"));
        Assert.That(await SendAsync(ports[1], "GET /"), Does.Contain("<Message>internal error</Message>"));
        Assert.That(await SendAsync(ports[2], "POST /", "AmazonSQS.ListQueues", "{}"), Does.Contain(Hidden));
        using var redis = await RawClient.ConnectAsync(cluster[0].RedisEndPoint);
        Assert.That(await redis.CallAsync("GET", "k"), Does.Contain("failed integrity check"));
        Assert.That(cluster.Log.ToString(), Does.Contain($"ERROR s3 internal error error={Cause}"));
        Assert.That(cluster.Log.ToString(), Does.Contain($"ERROR sqs adapter internal error err={Cause}"));
        Assert.That(await SendAsync(ports[3], "GET /metrics"), Does.Contain("{reason=\"tag_mismatch\"} 4"));
    }

    private static async Task<string> SendAsync(int port, string line, string target = "", string body = "")
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var request = new HttpRequestMessage(
            new HttpMethod(line.Split(' ')[0]), $"http://127.0.0.1:{port}{line.Split(' ')[1]}");
        if (target.Length > 0)
            request.Headers.Add("X-Amz-Target", target);
        request.Content = new StringContent(body);
        using var response = await http.SendAsync(request);
        return await response.Content.ReadAsStringAsync();
    }

    /// <summary>Changes the last byte of each envelope that a client reads, once the task has completed.</summary>
    private sealed class Damaging(IValueSealer sealer, Task begun) : IValueSealer
    {
        public bool IsSealing => sealer.IsSealing;

        public int SealedSize(int valueLength) => sealer.SealedSize(valueLength);

        public int Seal(
            ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination) =>
            sealer.Seal(header, rowKey, value, destination);

        public byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) =>
            begun.IsCompleted && Thread.CurrentThread.Name != "raft"
                ? sealer.Open(header, rowKey, [.. body[..^1], (byte)~body[^1]])
                : sealer.Open(header, rowKey, body);

        public bool IsRebadged(ulong expireAt, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) =>
            sealer.IsRebadged(expireAt, rowKey, body);
    }
}

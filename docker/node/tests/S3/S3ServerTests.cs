using Amazon.S3;
using Amazon.S3.Model;
using Elastickv.Node.Consensus;
using Elastickv.Node.Redis;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.S3;

public sealed class S3ServerTests
{
    private S3Fixture _node = null!;

    [SetUp]
    public async Task Start() => _node = await S3Fixture.StartAsync();

    [TearDown]
    public async Task Stop() => await _node.DisposeAsync();

    [TestCase("plain")]
    [TestCase("a/../b//c")]
    [TestCase("é +%2F?&= ~\ud83d\ude00")]
    public async Task An_object_round_trips_under_any_key(string key)
    {
        PutObjectResponse put = await _node.PutAsync(key, "hello");
        GetObjectMetadataResponse head = await _node.Client.GetObjectMetadataAsync(S3Fixture.Bucket, key);

        Assert.That(await _node.GetAsync(key), Is.EqualTo("hello"));
        Assert.That(put.ETag, Is.EqualTo("\"5d41402abc4b2a76b9719d911017c592\"").And.EqualTo(head.ETag));
        Assert.That((head.ContentLength, head.Headers.ContentType), Is.EqualTo((5L, "text/plain")));
        Assert.That(head.LastModified, Is.EqualTo(DateTimeOffset.FromUnixTimeMilliseconds(_node.Servers.Group.NowMs).UtcDateTime));
        Assert.That((await _node.Client.ListObjectsV2Async(new ListObjectsV2Request { BucketName = S3Fixture.Bucket })).S3Objects.Select(found => found.Key), Is.EqualTo(new[] { key }));
    }

    [TestCase(1, 3, "ell")]
    [TestCase(3, 99, "lo")]
    public async Task A_range_is_a_part_of_the_body(int from, int to, string expected)
    {
        await _node.PutAsync("r", "hello");

        Assert.That(await _node.GetAsync("r", new ByteRange(from, to)), Is.EqualTo(expected));
        await Assert.ThatAsync(() => _node.GetAsync("r", new ByteRange(5, 6)), Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("InvalidRange"));
    }

    [Test]
    public async Task A_copy_has_the_body_of_its_source()
    {
        await _node.PutAsync("a b", "hello");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });

        Assert.That(await PutAsync("copy", "x-amz-copy-source", "/objects/a%20b"), Is.EqualTo(200));
        Assert.That(await PutAsync("copy", "x-amz-copy-source", "/objects/none"), Is.EqualTo(404));
        Assert.That(await PutAsync("copy", "x-amz-copy-source", "/objects/copy"), Is.EqualTo(400));
        Assert.That(await PutAsync("copy", "If-None-Match", "*"), Is.EqualTo(412));
        Assert.That(await _node.GetAsync("copy"), Is.EqualTo("hello"));

        async Task<int> PutAsync(string key, string header, string value)
        {
            var address = new Uri(new Uri(_node.Client.Config.ServiceURL), $"{S3Fixture.Bucket}/{key}");
            using var request = new HttpRequestMessage(HttpMethod.Put, address) { Headers = { { header, value } } };
            using HttpResponseMessage response = await http.SendAsync(request);
            return (int)response.StatusCode;
        }
    }

    [Test]
    public async Task Deleted_objects_and_missing_buckets_return_their_error_codes()
    {
        await _node.PutAsync("d", "x");
        await _node.Client.DeleteObjectAsync(S3Fixture.Bucket, "d");
        await _node.Client.DeleteObjectAsync(S3Fixture.Bucket, "d");

        await Assert.ThatAsync(() => _node.GetAsync("d"), Throws.TypeOf<NoSuchKeyException>());
        await Assert.ThatAsync(() => _node.Client.GetObjectAsync("nowhere", "d"), Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("NoSuchBucket"));
    }

    [Test]
    public async Task A_bucket_is_listed_and_can_be_deleted_only_when_empty()
    {
        await _node.PutAsync("b", "x");

        Assert.That((await _node.Client.ListBucketsAsync()).Buckets.Select(bucket => bucket.BucketName), Is.EqualTo(new[] { S3Fixture.Bucket }));
        await Assert.ThatAsync(() => _node.Client.PutBucketAsync(S3Fixture.Bucket), Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("BucketAlreadyOwnedByYou"));
        await Assert.ThatAsync(() => _node.Client.DeleteBucketAsync(S3Fixture.Bucket), Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("BucketNotEmpty"));

        await _node.Client.DeleteObjectAsync(S3Fixture.Bucket, "b");
        await _node.Client.DeleteBucketAsync(S3Fixture.Bucket);

        Assert.That(_node.Servers.Group.Store.Count, Is.Zero);
    }

    [Test]
    public async Task A_listing_gives_every_key_of_a_prefix_once_in_order_page_by_page()
    {
        foreach (string key in new[] { "p10", "p9", "q", "p", "o", "p1" })
            await _node.PutAsync(key, key);
        var found = new List<string>();
        var request = new ListObjectsV2Request { BucketName = S3Fixture.Bucket, Prefix = "p", MaxKeys = 2 };
        ListObjectsV2Response page;
        do
        {
            page = await _node.Client.ListObjectsV2Async(request);
            found.AddRange(page.S3Objects.Select(one => one.Key));
            request.ContinuationToken = page.NextContinuationToken;
        }
        while (page.IsTruncated == true);

        Assert.That(found, Is.EqualTo(new[] { "p", "p1", "p10", "p9" }));
    }

    [Test]
    public async Task An_upload_is_seen_once_it_is_completed_with_its_parts_in_order()
    {
        string upload = await _node.BeginAsync("m");
        PartETag second = await _node.PartAsync("m", upload, 7, "world");
        await _node.PartAsync("m", upload, 2, "replaced");
        PartETag first = await _node.PartAsync("m", upload, 2, "hello ");
        await Assert.ThatAsync(() => _node.GetAsync("m"), Throws.TypeOf<NoSuchKeyException>());

        CompleteMultipartUploadResponse completed = await _node.CompleteAsync("m", upload, first, second);

        Assert.That(await _node.GetAsync("m"), Is.EqualTo("hello world"));
        Assert.That(completed.ETag, Does.EndWith("-2\""));
        await Assert.ThatAsync(() => _node.CompleteAsync("m", upload, first, second), Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("NoSuchUpload"));
        Assert.That(_node.Servers.Group.Store.Count, Is.EqualTo(2), "the bucket and the object");
    }

    [Test]
    public async Task Completing_an_upload_with_foreign_parts_changes_nothing()
    {
        string upload = await _node.BeginAsync("w"), other = await _node.BeginAsync("w");
        PartETag foreign = await _node.PartAsync("w", other, 1, "foreign");
        PartETag own = await _node.PartAsync("w", upload, 1, "own");

        await Assert.ThatAsync(() => _node.CompleteAsync("w", upload, foreign), Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("InvalidPart"));
        await _node.CompleteAsync("w", upload, own);
        await _node.Client.AbortMultipartUploadAsync(S3Fixture.Bucket, "w", other);

        Assert.That(await _node.GetAsync("w"), Is.EqualTo("own"));
        await Assert.ThatAsync(() => _node.PartAsync("w", other, 1, "late"), Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("NoSuchUpload"));
    }

    [Test]
    public async Task A_follower_passes_requests_on_to_the_leader()
    {
        RedisServer follower = _node.Servers.StartFollower(_node.Servers.Group.Member("b"), "a", $"{_node.Redis.LocalEndPoint}");
        AmazonS3Client client = await _node.ServeAsync(follower);

        await client.PutObjectAsync(new PutObjectRequest { BucketName = S3Fixture.Bucket, Key = "f", ContentBody = "line\r\nline", UseChunkEncoding = false });
        await Assert.ThatAsync(
            () => client.GetObjectMetadataAsync(S3Fixture.Bucket, "none"),
            Throws.InstanceOf<AmazonS3Exception>().With
                .Property("StatusCode")
                .EqualTo(System.Net.HttpStatusCode.NotFound));

        Assert.That(await _node.GetAsync("f"), Is.EqualTo("line\r\nline"));
    }

    [Test]
    public async Task An_error_tells_whether_a_write_may_have_happened()
    {
        _node.Leader.BeforeApply = _ => throw new NotLeaderException("lost the lead", mayHaveHappened: true);
        await Assert.ThatAsync(() => _node.PutAsync("e", "x"), Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("InternalError"));

        _node.Leader.BeforeApply = _ => throw new ProposalsFullException();
        await Assert.ThatAsync(() => _node.PutAsync("e", "x"), Throws.InstanceOf<AmazonS3Exception>().With.Message.StartsWith("nothing was done"));
    }

    [Test]
    public async Task Unsupported_features_are_rejected_by_name()
    {
        await Assert.ThatAsync(
            () => _node.Client.PutObjectAsync(new PutObjectRequest { BucketName = S3Fixture.Bucket, Key = "u", ContentBody = "x", UseChunkEncoding = false, Metadata = { ["a"] = "b" } }),
            Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("NotImplemented").And.Message.Contains("x-amz-meta-a"));
        await Assert.ThatAsync(
            () => _node.Client.PutObjectAsync(new PutObjectRequest { BucketName = S3Fixture.Bucket, Key = "u", ContentBody = "x" }),
            Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("NotImplemented").And.Message.Contains("aws-chunked"));
        await Assert.ThatAsync(
            () => _node.Client.GetBucketVersioningAsync(S3Fixture.Bucket),
            Throws.InstanceOf<AmazonS3Exception>().With.Property("ErrorCode").EqualTo("NotImplemented").And.Message.Contains("versioning"));
    }

    [Test]
    public async Task Redis_clients_cannot_call_the_internal_S3_commands()
    {
        using RawClient redis = await ServerFixture.ConnectAsync(_node.Redis);

        Assert.That(await redis.CallAsync("!s3|write", "DeleteBucket", "?bucket=objects", ""), Does.StartWith("-ERR unsupported command"));
    }
}

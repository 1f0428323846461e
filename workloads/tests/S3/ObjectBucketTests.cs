using System.Net;
using System.Net.Sockets;
using Amazon.Runtime;
using Amazon.S3;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.S3;
using Elastickv.Jepsen.Workloads.Tests.Aws;

namespace Elastickv.Jepsen.Workloads.Tests.S3;

/// <summary>A library that repeats a write by itself makes a sound node look broken: here it may send each once.</summary>
internal sealed class ObjectBucketTests
{
    private const string Begun = "<InitiateMultipartUploadResult><UploadId>u</UploadId></InitiateMultipartUploadResult>";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>A new release of the SDK must not change what the real node is asked.</summary>
    [Test]
    public async Task Requests_have_only_the_parameters_that_the_real_node_was_recorded_with()
    {
        using var node = new CutHttpNode(isReset: false, "", "x", Begun, "");
        await using var bucket = new ObjectBucket(node.Address, Limit);

        await bucket.PutAsync("o1", "x", CancellationToken.None);
        await bucket.GetAsync("o1", CancellationToken.None);
        await bucket.UploadAsync("o1", ["x"], CancellationToken.None);
        await bucket.FindTagAsync("o1", CancellationToken.None);

        Assert.That(node.Targets.Distinct(), Is.EqualTo(
        [
            "PUT /jepsen/o1", "GET /jepsen/o1", "POST /jepsen/o1?uploads", "PUT /jepsen/o1?partNumber=1&uploadId=u",
            "POST /jepsen/o1?uploadId=u", "GET /jepsen?list-type=2&max-keys=1&prefix=o1",
        ]));
    }

    [Test]
    public async Task A_put_whose_response_is_cut_off_is_sent_once_and_is_indeterminate([Values] bool isReset)
    {
        using var node = new CutHttpNode(isReset, "");
        await using var bucket = new ObjectBucket(node.Address, Limit);

        var first = await bucket.PutAsync("o1", "x", CancellationToken.None);
        var second = await bucket.PutAsync("o1", "y", CancellationToken.None);

        Assert.That(first.Type, Is.EqualTo(OperationType.Ok), first.Error);
        Assert.That(second.Type, Is.EqualTo(OperationType.Info), second.Error);
        Assert.That(node.Requests, Is.EqualTo(2));
    }

    [Test]
    public async Task An_upload_completion_that_is_cut_off_is_sent_once_and_is_indeterminate([Values] bool isReset)
    {
        using var node = new CutHttpNode(isReset, Begun, "", "");
        await using var bucket = new ObjectBucket(node.Address, Limit);

        var answer = await bucket.UploadAsync("o1", ["x", "y"], CancellationToken.None);

        Assert.That(answer.Type, Is.EqualTo(OperationType.Info), answer.Error);
        Assert.That(node.Requests, Is.EqualTo(4));
    }

    [Test]
    public async Task A_completed_upload_gets_late_requests_whose_failure_changes_nothing()
    {
        using var node = new CutHttpNode(isReset: false, Begun, "", "", "<CompleteMultipartUploadResult/>");
        await using var bucket = new ObjectBucket(node.Address, Limit);

        var answer = await bucket.UploadAsync("o1", ["x", "y"], CancellationToken.None);

        Assert.That(answer.Type, Is.EqualTo(OperationType.Ok), answer.Error);
        Assert.That(node.Requests, Is.GreaterThanOrEqualTo(6));
    }

    [Test]
    public async Task An_upload_interrupted_before_completion_is_a_definite_failure()
    {
        using var node = new CutHttpNode(isReset: false, Begun, "");
        await using var bucket = new ObjectBucket(node.Address, Limit);

        var answer = await bucket.UploadAsync("o1", ["x", "y"], CancellationToken.None);

        Assert.That(answer.Type, Is.EqualTo(OperationType.Fail), answer.Error);
        Assert.That(node.Requests, Is.EqualTo(3));
    }

    [Test]
    public async Task A_request_that_cannot_connect_is_a_definite_failure()
    {
        using var nobody = new Socket(SocketType.Stream, ProtocolType.Tcp);
        nobody.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await using var bucket = new ObjectBucket((IPEndPoint)nobody.LocalEndPoint!, Limit);

        var answer = await bucket.PutAsync("o1", "x", CancellationToken.None);

        Assert.That(answer.Type, Is.EqualTo(OperationType.Fail), answer.Error);
    }

    [Test]
    public async Task A_response_that_is_not_a_listing_fails_the_read()
    {
        using var node = new CutHttpNode(isReset: false, "<Other></Other>");
        await using var bucket = new ObjectBucket(node.Address, Limit);

        var answer = await bucket.FindTagAsync("o1", CancellationToken.None);

        Assert.That(answer.Type, Is.EqualTo(OperationType.Fail), answer.Error);
    }

    [Test]
    public async Task A_listing_names_the_bucket_without_a_trailing_slash()
    {
        const string Page = "<ListBucketResult><Name>jepsen</Name><Contents><Key>o1</Key><ETag>\"tag\"</ETag></Contents></ListBucketResult>";
        using var node = new CutHttpNode(isReset: false, Page);
        await using var bucket = new ObjectBucket(node.Address, Limit);

        var answer = await bucket.FindTagAsync("o1", CancellationToken.None);

        Assert.That(answer.Text, Is.EqualTo("tag"), answer.Error);
        Assert.That(node.Last, Does.StartWith("GET /jepsen?").And.Contain("list-type=2"));
    }

    [TestCase(400, "EntityTooSmall", "too small", OperationType.Fail)]
    [TestCase(404, "NoSuchBucket", "no bucket", OperationType.Fail)]
    [TestCase(409, "OperationAborted", "conflict", OperationType.Info)]
    [TestCase(500, "InternalError", "internal error", OperationType.Info)]
    [TestCase(501, "NotImplemented", "unknown header", OperationType.Fail)]
    [TestCase(503, "ServiceUnavailable", "service unavailable", OperationType.Info)]
    [TestCase(503, "SlowDown", "nothing was done: no leader", OperationType.Fail)]
    public void An_error_response_maps_to_the_expected_write_outcome_and_fails_a_read(int status, string code, string message, OperationType write)
    {
        var error = new AmazonS3Exception(message, ErrorType.Unknown, code, "id", (HttpStatusCode)status);

        Assert.That(S3Outcome.Of(error, isRead: false).Type, Is.EqualTo(write));
        Assert.That(S3Outcome.Of(error, isRead: true).Type, Is.EqualTo(OperationType.Fail));
    }
}

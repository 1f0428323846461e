using System.Net;
using System.Text.Json.Nodes;
using Amazon.Runtime;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Aws;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.S3;

namespace Elastickv.Jepsen.Workloads.Tests.Aws;

/// <summary>elastickv answers a write that may still commit with status 409, which otherwise means a refusal.</summary>
internal sealed class OutcomeUnknownTests
{
    private const string Unknown = "OperationOutcomeUnknown";

    [TestCase(Unknown, false, OperationType.Info)]
    [TestCase(Unknown, true, OperationType.Fail)]
    [TestCase("ResourceInUseException", false, OperationType.Fail)]
    [TestCase("CommitInDoubt", false, OperationType.Info)]
    public void A_code_that_is_no_standard_refusal_leaves_a_write_open(string code, bool isRead, OperationType expected)
    {
        var error = new AmazonServiceException("a text") { StatusCode = HttpStatusCode.Conflict, ErrorCode = code };

        Assert.That(JsonOutcome.Of(error, isRead), Is.EqualTo(expected));
        Assert.That(S3Outcome.Of(error, isRead).Type, Is.EqualTo(expected));
    }

    [TestCase("BucketAlreadyOwnedByYou", ExpectedResult = true)]
    [TestCase(Unknown, ExpectedResult = false)]
    public async Task<bool> A_bucket_exists_only_if_the_conflict_says_so(string code)
    {
        using var node = new CutHttpNode(isReset: false, $"<Error><Code>{code}</Code></Error>")
        {
            Status = HttpStatusCode.Conflict,
        };
        await using var bucket = new ObjectBucket(node.Address, TimeSpan.FromSeconds(30));

        return (await bucket.CreateAsync(CancellationToken.None)).Type == OperationType.Ok;
    }

    [TestCase($$$"""{"status":409,"error":{"__type":"{{{Unknown}}}"}}""", ExpectedResult = true)]
    [TestCase("""{"error":"ERR operation outcome unknown"}""", ExpectedResult = true)]
    [TestCase("""{"error":"ERR read fence unavailable"}""", ExpectedResult = true)]
    [TestCase("""{"error":"ERR syntax error"}""", ExpectedResult = false)]
    public bool A_comparison_does_not_take_it_for_a_refusal(string reply) =>
        new Reply(new("SET", ""), JsonNode.Parse(reply), Value: null).MayBeFromLoad;
}

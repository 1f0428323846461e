using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Amazon.DynamoDBv2;
using Amazon.Runtime;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Aws;
using Elastickv.Jepsen.Workloads.Dynamo;
using Elastickv.Jepsen.Workloads.Tests.Aws;

namespace Elastickv.Jepsen.Workloads.Tests.Dynamo;

/// <summary>A library that repeats a write by itself makes a sound node look broken: here it may send each once.</summary>
internal sealed class DynamoTableTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);
    private static readonly ImmutableArray<KeyValuePair<string, string>> One = [new("d1", "x")];

    [Test]
    public async Task A_request_whose_response_is_cut_off_is_sent_once_and_is_indeterminate([Values] bool isReset, [Values] bool isTransaction)
    {
        using var node = new CutHttpNode(isReset, "{}");
        await using var table = new DynamoTable(node.Address, Limit);

        var first = await table.AppendAsync(One, CancellationToken.None);
        var second = await table.AppendAsync(isTransaction ? [.. One, new("d2", "y")] : One, CancellationToken.None);

        Assert.That(first.Type, Is.EqualTo(OperationType.Ok), first.Error);
        Assert.That(second.Type, Is.EqualTo(OperationType.Info), second.Error);
        Assert.That(node.Requests, Is.EqualTo(2));
    }

    [Test]
    [Category("Slow")]
    public async Task A_request_that_cannot_connect_is_a_definite_failure()
    {
        using var nobody = new Socket(SocketType.Stream, ProtocolType.Tcp);
        nobody.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await using var table = new DynamoTable((IPEndPoint)nobody.LocalEndPoint!, Limit);

        var answer = await table.AppendAsync(One, CancellationToken.None);

        Assert.That(answer.Type, Is.EqualTo(OperationType.Fail), answer.Error);
    }

    [TestCase(400, "The conditional request failed", OperationType.Fail, "ConditionalCheckFailedException")]
    [TestCase(400, "any words", OperationType.Fail, "TransactionCanceledException")]
    [TestCase(400, "any words", OperationType.Info, "ValidationException")]
    [TestCase(409, "any words", OperationType.Info)]
    [TestCase(400, "nothing was done: NOTLEADER leader not found", OperationType.Fail)]
    [TestCase(400, "NOTLEADER not leader", OperationType.Info, "ResourceNotFoundException")]
    [TestCase(500, "Internal error", OperationType.Info)]
    [TestCase(503, "unavailable", OperationType.Info)]
    public void An_error_response_maps_to_the_expected_write_outcome_and_fails_a_read(
        int status, string message, OperationType write, string code = "Code")
    {
        var error = new AmazonDynamoDBException(message, ErrorType.Unknown, code, "id", (HttpStatusCode)status);

        Assert.That(JsonOutcome.Of(error, isRead: false), Is.EqualTo(write));
        Assert.That(JsonOutcome.Of(error, isRead: true), Is.EqualTo(OperationType.Fail));
    }
}

using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Sqs;
using Elastickv.Jepsen.Workloads.Tests.Aws;

namespace Elastickv.Jepsen.Workloads.Tests.Sqs;

/// <summary>A library that repeats a write by itself makes a sound node look broken: here it may send each once.</summary>
internal sealed class MessageQueuesTests
{
    private const string Made = """{"QueueUrl":"http://localhost/0/m1.fifo"}""";

    /// <summary>The SDK checks the body by its MD5.</summary>
    private const string Received = """{"Messages":[{"MessageId":"1","ReceiptHandle":"r","Body":"x","MD5OfBody":"9dd4e461268c8034f5c8564e155c67a6"}]}""";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    [Test]
    public async Task A_send_whose_response_is_cut_off_is_sent_once_and_is_indeterminate([Values] bool isReset)
    {
        using var node = new CutHttpNode(isReset, Made);
        await using var queues = new MessageQueues(node.Address, Limit, new ConcurrentDictionary<string, string>());

        var answer = await queues.SendAsync("m1", "g", "x", CancellationToken.None);

        Assert.That(answer.Type, Is.EqualTo(OperationType.Info), answer.Error);
        Assert.That(node.Requests, Is.EqualTo(2));
    }

    [Test]
    public async Task A_deletion_whose_response_is_cut_off_is_sent_once_and_is_indeterminate([Values] bool isReset)
    {
        using var node = new CutHttpNode(isReset, Made, Received);
        await using var queues = new MessageQueues(node.Address, Limit, new ConcurrentDictionary<string, string>());

        var message = await queues.ReceiveAsync("m1", CancellationToken.None);
        var answer = await queues.DeleteAsync("m1", message.Receipt!, CancellationToken.None);

        Assert.That((message.Text, message.Receipt, answer.Type), Is.EqualTo(("x", "r", OperationType.Info)), answer.Error);
        Assert.That(node.Requests, Is.EqualTo(3));
    }

    /// <summary>All but the message itself can become part of a key in the store, and keys are never sealed.</summary>
    [Test]
    public async Task The_message_body_appears_only_once_in_the_request()
    {
        using var node = new CutHttpNode(isReset: false, Made);
        await using var queues = new MessageQueues(node.Address, Limit, new ConcurrentDictionary<string, string>());

        await queues.SendAsync("m1", "g", "secret", CancellationToken.None);

        Assert.That(node.Last.Split("secret"), Has.Length.EqualTo(2), node.Last);
    }

    [Test]
    public async Task A_receive_whose_response_is_cut_off_counts_as_failed()
    {
        using var node = new CutHttpNode(isReset: false, Made);
        await using var queues = new MessageQueues(node.Address, Limit, new ConcurrentDictionary<string, string>());

        var answer = await queues.ReceiveAsync("m1", CancellationToken.None);

        Assert.That(answer.Type, Is.EqualTo(OperationType.Fail), answer.Error);
    }
}

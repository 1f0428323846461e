using Amazon.Runtime;
using Amazon.SQS;
using Amazon.SQS.Model;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Sqs;
using Elastickv.Node.Tests.Redis;
using Elastickv.Node.Transport;

namespace Elastickv.Node.Tests.Sqs;

public sealed class SqsServerTests
{
    private readonly ServerFixture _servers = new();
    private HttpEndpoint _server = null!;
    private AmazonSQSClient _client = null!;
    private string _queue = null!;

    [OneTimeSetUp]
    public async Task Start()
    {
        _server = JsonServer.At("127.0.0.1:0", SqsProtocol.Requests, _servers.Start(_servers.Group.Member("a")).Router);
        await _server.StartAsync(CancellationToken.None);
        _client = new AmazonSQSClient(
            new BasicAWSCredentials("none", "none"),
            new AmazonSQSConfig
            {
                ServiceURL = $"http://{_server.LocalEndPoint}",
                AuthenticationRegion = "local",
                MaxErrorRetry = 0,
            });
    }

    [SetUp]
    public async Task Make() => _queue = (await _client.CreateQueueAsync(Request("q.fifo"))).QueueUrl;

    [TearDown]
    public async Task Remove() => await _client.DeleteQueueAsync(_queue);

    [OneTimeTearDown]
    public async Task Stop()
    {
        _client.Dispose();
        await _server.DisposeAsync();
        await _servers.DisposeAsync();
    }

    [Test]
    public async Task The_entries_of_a_batch_keep_their_order_and_fail_one_by_one()
    {
        static SendMessageBatchRequestEntry Entry(string body) =>
            new(body, body) { MessageGroupId = "g", MessageDeduplicationId = $"batch {body}" };
        await _client.SendMessageBatchAsync(_queue, [Entry("a"), Entry("b")]);
        Message first = (await ReceiveAsync()).Single();

        DeleteMessageBatchResponse deleted =
            await _client.DeleteMessageBatchAsync(_queue, [new("bad", "x"), new("good", first.ReceiptHandle)]);

        Assert.That((deleted.Failed.Single().Id, deleted.Successful.Single().Id), Is.EqualTo(("bad", "good")));
        Assert.That((first.Body, (await ReceiveAsync()).Single().Body), Is.EqualTo(("a", "b")));
    }

    [Test]
    public async Task Messages_of_a_group_come_in_order_and_one_after_the_other()
    {
        await SendAsync("one", "a");
        await SendAsync("one", "b");
        await SendAsync("two", "c");

        Message first = (await ReceiveAsync()).Single();
        Message other = (await ReceiveAsync()).Single();
        Assert.That(await ReceiveAsync(), Is.Empty);
        await _client.DeleteMessageAsync(_queue, first.ReceiptHandle);
        Message second = (await ReceiveAsync()).Single();

        Assert.That(new[] { first.Body, other.Body, second.Body }, Is.EqualTo(new[] { "a", "c", "b" }));
    }

    [Test]
    public async Task An_undeleted_message_is_redelivered_and_its_first_receipt_expires()
    {
        await SendAsync("one", "a");
        Message before = (await ReceiveAsync()).Single();

        _servers.Group.NowMs += 31_000;
        await Assert.ThatAsync(() => _client.DeleteMessageAsync(_queue, before.ReceiptHandle), Throws.InstanceOf<AmazonSQSException>().With.Message.Contains("expired"));
        Message again = (await ReceiveAsync()).Single();
        await Assert.ThatAsync(() => _client.DeleteMessageAsync(_queue, before.ReceiptHandle), Throws.InstanceOf<AmazonSQSException>().With.Message.Contains("expired"));
        await _client.DeleteMessageAsync(_queue, again.ReceiptHandle);

        Assert.That((again.Body, await CountAsync()), Is.EqualTo(("a", (0, 0))));
    }

    [Test]
    public async Task A_visibility_timeout_of_zero_makes_a_message_visible_again()
    {
        await SendAsync("one", "a");
        Message message = (await ReceiveAsync()).Single();
        Assert.That(await CountAsync(), Is.EqualTo((0, 1)));

        await _client.ChangeMessageVisibilityAsync(_queue, message.ReceiptHandle, 0);

        Assert.That(await CountAsync(), Is.EqualTo((1, 0)));
    }

    [Test]
    public async Task Duplicate_sends_are_deduplicated_and_a_purge_empties_the_queue()
    {
        SendMessageResponse one = await SendAsync("one", "a"), same = await SendAsync("one", "a");
        await SendAsync("one", "b");

        Assert.That((one.MessageId, await CountAsync()), Is.EqualTo((same.MessageId, (2, 0))));
        await _client.PurgeQueueAsync(_queue);
        Assert.That(await CountAsync(), Is.EqualTo((0, 0)));
    }

    [Test]
    public async Task Unsupported_operations_are_rejected_by_name()
    {
        await Assert.ThatAsync(() => _client.CreateQueueAsync("plain"), Throws.TypeOf<UnsupportedOperationException>().With.Message.Contains(".fifo"));
        await Assert.ThatAsync(() => _client.GetQueueUrlAsync("none.fifo"), Throws.TypeOf<QueueDoesNotExistException>());
        await Assert.ThatAsync(
            () => _client.ListQueueTagsAsync(new ListQueueTagsRequest { QueueUrl = "q" }),
            Throws.InstanceOf<AmazonSQSException>().With.Message.Contains("ListQueueTags"));
        await Assert.ThatAsync(() => _client.DeleteMessageAsync(_queue, "x"), Throws.TypeOf<ReceiptHandleIsInvalidException>());
    }

    private static CreateQueueRequest Request(string name) => new() { QueueName = name, Attributes = new Dictionary<string, string> { ["FifoQueue"] = "true" } };

    private Task<SendMessageResponse> SendAsync(string group, string body) =>
        _client.SendMessageAsync(new SendMessageRequest { QueueUrl = _queue, MessageBody = body, MessageGroupId = group, MessageDeduplicationId = $"{TestContext.CurrentContext.Test.Name} {body}" });

    private async Task<List<Message>> ReceiveAsync() => (await _client.ReceiveMessageAsync(_queue)).Messages ?? [];

    private async Task<(int Visible, int Hidden)> CountAsync()
    {
        GetQueueAttributesResponse found = await _client.GetQueueAttributesAsync(_queue, ["All"]);
        return (found.ApproximateNumberOfMessages, found.ApproximateNumberOfMessagesNotVisible);
    }
}

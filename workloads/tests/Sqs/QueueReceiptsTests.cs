using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Sqs;

namespace Elastickv.Jepsen.Workloads.Tests.Sqs;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class QueueReceiptsTests
{
    private static readonly MessageAnswer Nothing = new(OperationType.Ok, null, null);
    private static readonly MessageAnswer Lost = new(OperationType.Fail, $"{OwnWords.NoAnswer}timeout", null);

    private readonly SteppingTime _time = new();
    private readonly QueueReceipts _receipts;

    public QueueReceiptsTests() => _receipts = new QueueReceipts("m1", _time);

    [Test]
    public async Task A_late_deletion_succeeds_if_no_other_receive_competed()
    {
        await ReceiveAsync(Task.FromResult(Message("first")));
        await ReceiveAsync(Task.FromResult(Message("second")));
        await ReceiveAsync(Task.FromResult(Lost with { Failure = Failure.NotSent }));
        _time.Skip(TimeSpan.FromMinutes(1));

        Assert.That(await DeleteAsync(), Is.EqualTo(OperationType.Ok));
    }

    [Test]
    public async Task A_receive_whose_reply_was_lost_may_have_replaced_the_receipt()
    {
        await ReceiveAsync(Task.FromResult(Message("first")));
        await ReceiveAsync(Task.FromResult(Lost));

        Assert.That(await DeleteAsync(), Is.EqualTo(OperationType.Info));
    }

    [TestCase(0, OperationType.Ok)]
    [TestCase(3, OperationType.Info)]
    public async Task An_earlier_lost_receive_matters_once_the_message_is_visible_again(int seconds, OperationType expected)
    {
        await ReceiveAsync(Task.FromResult(Lost));
        await ReceiveAsync(Task.FromResult(Message("first")));
        _time.Skip(TimeSpan.FromSeconds(seconds));

        Assert.That(await DeleteAsync(), Is.EqualTo(expected));
    }

    [TestCase(true, OperationType.Info)]
    [TestCase(false, OperationType.Ok)]
    public async Task A_receive_that_races_the_deletion_matters_if_it_gets_the_message(bool getsIt, OperationType expected)
    {
        await ReceiveAsync(Task.FromResult(Message("first")));
        var reply = new TaskCompletionSource<MessageAnswer>();
        var racing = ReceiveAsync(reply.Task);

        var deleting = DeleteAsync();
        reply.SetResult(getsIt ? Message("second") : Nothing);
        await racing;

        Assert.That(await deleting, Is.EqualTo(expected));
    }

    [Test]
    public async Task Of_two_overlapping_receives_neither_receipt_is_known_to_be_the_latest()
    {
        var reply = new TaskCompletionSource<MessageAnswer>();
        var slow = ReceiveAsync(reply.Task);
        await ReceiveAsync(Task.FromResult(Message("second")));
        reply.SetResult(Message("first"));
        await slow;

        Assert.That(await DeleteAsync(), Is.EqualTo(OperationType.Info));
    }

    private static MessageAnswer Message(string receipt) => new(OperationType.Ok, null, "x") { Receipt = receipt };

    private Task<MessageAnswer> ReceiveAsync(Task<MessageAnswer> reply) =>
        _receipts.ReceiveAsync(new Replying(reply), CancellationToken.None);

    private async Task<OperationType> DeleteAsync() =>
        (await _receipts.DeleteAsync(new Replying(Task.FromResult(Nothing)), "x", CancellationToken.None)).Type;

    private sealed class SteppingTime : TimeProvider
    {
        private long _ticks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Interlocked.Increment(ref _ticks);

        public void Skip(TimeSpan time) => Interlocked.Add(ref _ticks, time.Ticks);
    }

    private sealed class Replying(Task<MessageAnswer> reply) : IMessageQueues
    {
        public bool IsUsable => true;

        public Task<MessageAnswer> SendAsync(string queue, string group, string body, CancellationToken cancellationToken) => reply;

        public Task<MessageAnswer> ReceiveAsync(string queue, CancellationToken cancellationToken) => reply;

        public Task<MessageAnswer> DeleteAsync(string queue, string receipt, CancellationToken cancellationToken) => reply;

        public Task<MessageAnswer> CountAsync(string queue, CancellationToken cancellationToken) => reply;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}

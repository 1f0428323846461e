using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Sqs;

/// <summary>Sends messages to queues, receives and deletes them, and empties queues.</summary>
internal sealed class MessageClient(IMessageQueues queues, SharedQueues shared) : IClient
{
    public bool IsUsable => queues.IsUsable;

    public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
    {
        var (queue, value) = (invocation.Key!, invocation.Value);
        switch (invocation.Function)
        {
            case FunctionName.Send:
                return Done(invocation, await queues.SendAsync(queue, value[0].Text!, value[1].Text!, cancellationToken));
            case FunctionName.Receive:
                var answer = await shared.ReceiptsOf(queue).ReceiveAsync(queues, cancellationToken);
                if (answer is not { IsOk: true, Text: { } message, Receipt: { } receipt })
                    return Done(invocation, answer);
                shared.Receipts[message] = receipt;
                return new Completion(OperationType.Ok, OperationValue.Of(message));
            case FunctionName.Delete:
                return Done(invocation, await shared.ReceiptsOf(queue).DeleteAsync(queues, value.Text!, cancellationToken));
            case FunctionName.Drain:
                return await shared.Drains.GetOrAdd(queue, name => new QueueDrain(shared.ReceiptsOf(name)))
                    .RunAsync(queues, queue, cancellationToken);
            default:
                throw new ArgumentException($"queues have no operation {invocation.Function}", nameof(invocation));
        }
    }

    public ValueTask DisposeAsync() => queues.DisposeAsync();

    private static Completion Done(Invocation invocation, MessageAnswer answer) => answer.Complete(invocation.Value);
}

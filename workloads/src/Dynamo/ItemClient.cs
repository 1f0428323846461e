using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Dynamo;

/// <summary>Executes read-only or append-only list transactions on an <see cref="IItemTable"/>.</summary>
internal sealed class ItemClient(IItemTable table) : IClient
{
    public bool IsUsable => table.IsUsable;

    public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
    {
        var steps = invocation.Value.Items!.Value;
        var isRead = ReadingCalls.IsRead(steps[0]);
        var answer = isRead
            ? await table.ReadAsync([.. steps.Select(step => step[1].Text!)], cancellationToken)
            : await table.AppendAsync([.. steps.Select(step => KeyValuePair.Create(step[1].Text!, step[2].Text!))], cancellationToken);
        if (answer.Type != OperationType.Ok || !isRead)
            return answer.Complete(invocation.Value);
        return answer.Lists.Length == steps.Length
            ? new Completion(OperationType.Ok, OperationValue.Of([.. steps.Zip(answer.Lists, Result)]))
            : Completion.Unknown(
                Failure.WrongReply, invocation.Value, $"requested {steps.Length} items but received {answer.Lists.Length}");
    }

    public ValueTask DisposeAsync() => table.DisposeAsync();

    private static OperationValue Result(OperationValue step, ImmutableArray<string> list) =>
        OperationValue.Of(step[0], step[1], OperationValue.Of([.. list.Select(item => OperationValue.Of(item))]));
}

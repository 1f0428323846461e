using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>
/// Sends an operation's requests in order, and stops at the first that fails or has an unknown outcome.
/// </summary>
internal sealed class ServiceClient(IServiceApi api) : IClient
{
    public bool IsUsable => api.IsUsable;

    public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
    {
        var isRead = invocation.Function == FunctionName.Read;
        var done = new List<OperationValue>();
        foreach (var step in invocation.Value.Items!.Value)
        {
            var answer = await api.AskAsync(ServiceSteps.Parse(step), isRead, cancellationToken);
            if (answer.Reply is null)
                return done.Count == 0
                    ? answer.Complete(invocation.Value)
                    : (answer with { Type = OperationType.Info }).Complete(OperationValue.Of([.. done, step]));
            done.Add(OperationValue.Of(step[0], step[1], ServiceHistory.Format(answer.Reply)));
        }

        return new Completion(OperationType.Ok, OperationValue.Of([.. done]));
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}

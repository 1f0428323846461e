using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>
/// Records operations to <c>history.jsonl</c>, each invocation before it is sent. Thread-safe. The generator runs under
/// the lock, so that it knows the operation's index.
/// </summary>
internal sealed class HistoryLog(RunClock clock, PhaseLog phases, IWorkload workload, Action<Operation> write)
{
    private readonly Lock _lock = new();
    private long _next;
    private long _ok;
    private long _fail;
    private long _info;

    public OperationCounts Counts => new(Interlocked.Read(ref _ok), Interlocked.Read(ref _fail), Interlocked.Read(ref _info));

    /// <summary>
    /// Generates a process's next operation with <paramref name="choose"/> and records its invocation. Records nothing
    /// if there is no operation.
    /// </summary>
    public Invocation? TryInvoke(int process, string node, Func<OperationSlot, Invocation?> choose)
    {
        lock (_lock)
        {
            var invocation = choose(new OperationSlot(_next, process, phases.Current));
            if (invocation is not null)
                Write(process, node, invocation, completion: null);
            return invocation;
        }
    }

    public void Complete(int process, string node, Invocation invocation, Completion completion)
    {
        lock (_lock)
        {
            Write(process, node, invocation, completion);
            workload.Completed(invocation, completion);
        }

        Count(completion.Type);
    }

    private void Write(int process, string node, Invocation invocation, Completion? completion) => write(new Operation
    {
        Index = _next++,
        Time = clock.Nanoseconds,
        Process = process,
        Type = completion?.Type ?? OperationType.Invoke,
        Function = invocation.Function,
        Key = invocation.Key,
        Value = completion?.Value ?? invocation.Value,
        Error = completion?.Error,
        RecordedFailure = completion?.Failure,
        Node = node,
    });

    private void Count(OperationType type)
    {
        switch (type)
        {
            case OperationType.Ok: Interlocked.Increment(ref _ok); break;
            case OperationType.Fail: Interlocked.Increment(ref _fail); break;
            case OperationType.Info: Interlocked.Increment(ref _info); break;
            default: throw new ArgumentOutOfRangeException(nameof(type), type, "no completion");
        }
    }
}

using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>The outcome of an operation as seen by its client.</summary>
/// <param name="Type">Any type but <see cref="OperationType.Invoke"/>.</param>
/// <param name="Value">The result; for a write, what was written.</param>
/// <param name="Error">Why it is not ok.</param>
internal sealed record Completion(OperationType Type, OperationValue Value, string? Error = null)
{
    /// <summary>
    /// Whether a failure is certain only if the node was the leader. A follower may forward a write several times and
    /// report the last attempt alone; the harness then records the outcome as unknown.
    /// </summary>
    public bool FailsOnlyAtLeader { get; init; }

    /// <summary>How long the operation took. The harness sets it.</summary>
    public TimeSpan Latency { get; init; }

    /// <summary>The error's category. Inferred from the error text if the client does not set it.</summary>
    internal Failure? Failure { get => field ?? ReleasedFailures.Read(Error); init; }

    /// <summary>An operation that certainly had no effect.</summary>
    internal static Completion Failed(Failure? failure, OperationValue value, string? error) =>
        new(OperationType.Fail, value, error) { Failure = failure };

    /// <summary>An operation that may have taken effect.</summary>
    internal static Completion Unknown(Failure? failure, OperationValue value, string? error) =>
        new(OperationType.Info, value, error) { Failure = failure };
}

using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.S3;

/// <param name="Type">Any type but <see cref="OperationType.Invoke"/>.</param>
/// <param name="Error">The error text, or null.</param>
/// <param name="Text">What was read; null if there is no such object.</param>
internal sealed record ObjectAnswer(OperationType Type, string? Error, string? Text)
{
    internal Failure? Failure { get; init; }

    internal Completion Complete(OperationValue value) => new(Type, value, Error) { Failure = Failure };
}

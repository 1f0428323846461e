using System.Collections.Immutable;
using System.ComponentModel;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Dynamo;

/// <summary>What is known about a request once it is over.</summary>
/// <param name="Type">Any type but <see cref="OperationType.Invoke"/>.</param>
/// <param name="Error">Why it is not ok.</param>
/// <param name="Lists">What was read, in the order asked for.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ItemAnswer(OperationType Type, string? Error, ImmutableArray<ImmutableArray<string>> Lists)
{
    /// <summary>Null if it has no error.</summary>
    internal Failure? Failure { get; init; }

    internal Completion Complete(OperationValue value) => new(Type, value, Error) { Failure = Failure };
}

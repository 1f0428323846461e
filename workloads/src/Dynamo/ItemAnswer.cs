using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Dynamo;

/// <summary>The outcome of a DynamoDB list read or append.</summary>
/// <param name="Type">Any type but <see cref="OperationType.Invoke"/>.</param>
/// <param name="Error">The error text, or null.</param>
/// <param name="Lists">The lists read, in request order.</param>
internal sealed record ItemAnswer(OperationType Type, string? Error, ImmutableArray<ImmutableArray<string>> Lists)
{
    /// <summary>The category of the error, or null on success.</summary>
    internal Failure? Failure { get; init; }

    internal Completion Complete(OperationValue value) => new(Type, value, Error) { Failure = Failure };
}

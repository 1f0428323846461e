using System.ComponentModel;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Sqs;

/// <summary>What is known about a request once it is over.</summary>
/// <param name="Type">Any type but <see cref="OperationType.Invoke"/>.</param>
/// <param name="Error">Why it is not ok.</param>
/// <param name="Text">What came; null for nothing.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record MessageAnswer(OperationType Type, string? Error, string? Text)
{
    /// <summary>By what the message that came is deleted.</summary>
    public string? Receipt { get; init; }

    public bool IsOk => Type == OperationType.Ok;

    /// <summary>Null if it has no error.</summary>
    internal Failure? Failure { get; init; }

    internal Completion Complete(OperationValue value) => new(Type, value, Error) { Failure = Failure };
}

using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Sqs;

/// <param name="Type">Any type but <see cref="OperationType.Invoke"/>.</param>
/// <param name="Error">The error message, or null on success.</param>
/// <param name="Text">The returned message body, count or URL, if any.</param>
internal sealed record MessageAnswer(OperationType Type, string? Error, string? Text)
{
    /// <summary>The receipt handle needed to delete the received message.</summary>
    public string? Receipt { get; init; }

    public bool IsOk => Type == OperationType.Ok;

    /// <summary>The category of the error, or null on success.</summary>
    internal Failure? Failure { get; init; }

    internal Completion Complete(OperationValue value) => new(Type, value, Error) { Failure = Failure };
}

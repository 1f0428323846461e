namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// One event of one process: an invocation or its completion. Times are nanoseconds since the start of the run.
/// The JSON line is <c>{"index":0,"time":12,"process":3,"type":"invoke","f":"write","key":"r1","value":"…","node":"n1"}</c>.
/// </summary>
public sealed record Operation
{
    /// <summary>
    /// The placeholder <see cref="Index"/> of an operation read without one, until its position is known.
    /// </summary>
    internal const long Unnumbered = -1;

    /// <summary>The <see cref="Process"/> of an operation read without one.</summary>
    internal const int NoProcess = int.MinValue;

    /// <summary>Position in the history, from 0.</summary>
    public required long Index { get; init; }

    /// <summary>Nanoseconds since the start of the run, on the suite's monotonic clock.</summary>
    public required long Time { get; init; }

    /// <summary>The logical process; it runs one operation at a time and retires after an <see cref="OperationType.Info"/>.</summary>
    public required int Process { get; init; }

    public required OperationType Type { get; init; }

    /// <summary>The operation name, such as <c>read</c>, <c>write</c>, <c>cas</c> or <c>txn</c>.</summary>
    public required string Function { get; init; }

    /// <summary>The target key; null if the operation has no single key.</summary>
    public string? Key { get; init; }

    public OperationValue Value { get; init; }

    /// <summary>The error that the client saw, for a failed or indeterminate operation.</summary>
    public string? Error { get; init; }

    /// <summary>The node whose address the client used.</summary>
    public string? Node { get; init; }

    /// <summary>The error's category, recorded or inferred from its text; null if there is no error.</summary>
    internal Failure? Failure => Error is null ? null : RecordedFailure ?? ReleasedFailures.Read(Error);

    /// <summary>The field <c>failure</c>, which older histories lack.</summary>
    internal Failure? RecordedFailure { get; init; }
}

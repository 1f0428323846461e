namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>One operation as a whole: an invocation with its completion.</summary>
public readonly record struct Call
{
    /// <summary>
    /// The <see cref="End"/> of a call without a successful completion. If indeterminate, it may take effect at any
    /// later time or never.
    /// </summary>
    public const int Never = int.MaxValue;

    public required string Function { get; init; }

    public required string? Key { get; init; }

    /// <summary>
    /// The call's argument, or its result if it succeeded and returns one. For a successful read, nil means that no
    /// value was present.
    /// </summary>
    public required OperationValue Value { get; init; }

    public required int Process { get; init; }

    public required string? Node { get; init; }

    /// <summary><see cref="OperationType.Ok"/>, <see cref="OperationType.Fail"/> or <see cref="OperationType.Info"/>.</summary>
    public required OperationType Outcome { get; init; }

    /// <summary>The invocation's position among all client events.</summary>
    public required int Start { get; init; }

    /// <summary>
    /// The completion's position among all client events, or <see cref="Never"/> unless it is
    /// <see cref="OperationType.Ok"/>.
    /// </summary>
    public required int End { get; init; }

    /// <summary>The invocation's index in the history.</summary>
    public required long InvokeIndex { get; init; }

    /// <summary>The completion's index in the history, or -1 where there is none.</summary>
    public required long CompleteIndex { get; init; }

    /// <summary>Nanoseconds since the start of the run.</summary>
    public required long InvokeTime { get; init; }

    /// <summary>
    /// Nanoseconds since the start of the run, or <see cref="long.MaxValue"/> if the call never completed.
    /// </summary>
    public required long CompleteTime { get; init; }

    /// <summary>The history index shown in reports: the completion's, or else the invocation's.</summary>
    public long Index => CompleteIndex >= 0 ? CompleteIndex : InvokeIndex;

    public bool IsOk => Outcome == OperationType.Ok;

    public bool IsRead => Function is FunctionName.Read;

    /// <summary>Checks whether this call completed successfully before the other began.</summary>
    public bool Precedes(in Call other) => End < other.Start;
}

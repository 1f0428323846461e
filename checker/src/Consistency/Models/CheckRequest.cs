using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>The options of a history check, other than the model.</summary>
public sealed record CheckRequest
{
    /// <summary>
    /// The consistency model to check, from <see cref="IHistoryModel.Consistencies"/>; null for the default.
    /// </summary>
    public string? Consistency { get; init; }

    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>
    /// The initial value of each register. Applies only if <see cref="IHistoryModel.HasInitial"/> is true.
    /// </summary>
    public OperationValue Initial { get; init; }

    /// <summary>
    /// Assumptions and options for transaction checks. Applies only if <see cref="IHistoryModel.HasTransactions"/> is
    /// true.
    /// </summary>
    public TransactionOptions Transactions { get; init; } = new();

    /// <summary>Whether to explain a violation, which can take longer than finding it.</summary>
    public bool Explains { get; init; } = true;

    /// <summary>Whether to keep checking the other keys after one is proven invalid.</summary>
    public bool All { get; init; }

    /// <summary>Whether a nil that was read may stand for any value, as in Knossos' histories, and not for a missing one.</summary>
    public bool NilIsUnknown { get; init; }

    /// <summary>The time of the first clock fault, in nanoseconds of the run; null if unknown.</summary>
    public long? ClocksUntil { get; init; }
}

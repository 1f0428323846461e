using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions;

/// <summary>Additional assumptions and requirements for a transaction check, modelled on Elle's options.</summary>
public sealed record TransactionOptions
{
    /// <summary>
    /// The order that each register's versions are assumed to follow: process order (sequential keys) or real time
    /// (linearizable keys).
    /// </summary>
    public OrderLevel KeyOrder { get; init; }

    /// <summary>An order that transactions must respect even if the consistency model does not require it.</summary>
    public OrderLevel TransactionOrder { get; init; }

    /// <summary>Additional anomalies to forbid, named as in <see cref="Anomalies.AnomalyName"/>.</summary>
    public ImmutableArray<string> Anomalies { get; init; } = [];

    /// <summary>Whether to forbid only the listed anomalies and ignore the consistency model.</summary>
    public bool IsOnlyAnomalies { get; init; }
}

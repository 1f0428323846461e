using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

/// <summary>One section of an anomaly's diagram: a dependency cycle or a plain group of transactions.</summary>
/// <param name="Heading">The assumption under which this part applies; empty for none.</param>
/// <param name="Transactions">One description per transaction.</param>
/// <param name="Reasons">The explanation of each edge of the cycle; empty if there is no cycle.</param>
internal sealed record AnomalyPart(string Heading, ImmutableArray<string> Transactions, ImmutableArray<string> Reasons);

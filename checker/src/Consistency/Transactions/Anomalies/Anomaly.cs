using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

/// <summary>A transaction anomaly found in a history, with its proof.</summary>
/// <param name="Name">
/// One of <see cref="AnomalyName"/>, with a suffix if it relies on process or real-time order.
/// </param>
/// <param name="Summary">One sentence that names the operations involved.</param>
/// <param name="Proof">A multi-line explanation without a trailing newline.</param>
internal sealed record Anomaly(string Name, string Summary, string Proof)
{
    public ImmutableArray<long> Operations { get; init; } = [];

    public string? Key { get; init; }

    /// <summary>The proof as cycles or groups of transactions, for drawing.</summary>
    public ImmutableArray<AnomalyPart> Parts { get; init; } = [];
}

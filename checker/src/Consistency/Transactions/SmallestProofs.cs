using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions;

/// <summary>
/// Reduces each anomaly to a minimal set of transactions that violates the model. Removing any one transaction, along
/// with the reads of its writes, removes the violation.
/// </summary>
/// <param name="contradictedBy">Maps an anomaly name to the anomalies forbidden by the model that it violates.</param>
/// <param name="analyse">Creates the analysis of an excerpt.</param>
/// <param name="budget">Minimization stops when this runs out.</param>
internal sealed class SmallestProofs(
    KeyIndex index, Func<string, ForbiddenAnomalies> contradictedBy, Func<TransactionTable, ForbiddenAnomalies, CheckBudget, Analysis> analyse, CheckBudget budget)
{
    /// <summary>The maximum number of nearby transactions searched for evidence of the version order.</summary>
    private const int MaxWitnesses = 1000;

    private readonly Excerpts _excerpts = new(index);

    /// <summary>
    /// Minimizes and deduplicates anomalies, most severe first. The first result is minimal across all forbidden
    /// anomaly types; the others only for their own type.
    /// </summary>
    /// <param name="anomalies">Most severe first.</param>
    /// <param name="asked">The anomalies that the requested model forbids.</param>
    public ImmutableArray<Anomaly> Of(IReadOnlyList<Anomaly> anomalies, ForbiddenAnomalies asked)
    {
        var numbers = Number(anomalies);
        var proofs = anomalies.Select(anomaly => Shrink(new Proof(anomaly, [.. anomaly.Operations.Select(operation => numbers[operation])]), asked)).ToList();
        var first = proofs.Find(proof => proof.Needed.TrueForAll(one => !Contradict([.. proof.Needed.Where(other => other != one)], asked)))
            ?? Shrink(proofs[0], asked, some => Contradict(some, asked)) ?? proofs[0];
        return [.. proofs.Prepend(first).Select(proof => proof.Anomaly).DistinctBy(anomaly => $"{anomaly.Name} {string.Join(' ', anomaly.Operations.Order())}")];
    }

    private bool Contradict(List<int> some, ForbiddenAnomalies forbidden) => Find(some, forbidden).Counts.Keys.Any(forbidden.Contains);

    private Proof Shrink(Proof proof, ForbiddenAnomalies asked)
    {
        var forbidden = contradictedBy(proof.Anomaly.Name);
        return Shrink(proof, forbidden, some => Find(some, forbidden).Counts.ContainsKey(proof.Anomaly.Name))
            ?? Shrink(proof, forbidden, some => Contradict(some, forbidden))
            ?? Shrink(proof, asked, some => Contradict(some, asked))
            ?? proof;
    }

    private Proof? Shrink(Proof proof, ForbiddenAnomalies forbidden, Func<List<int>, bool> isEnough)
    {
        if (ExtendUntilProven(proof.Needed, isEnough) is not { } enough)
            return null;
        var needed = Minimiser.Minimise(enough, isEnough, () => budget.TimeIsUp);

        // One anomaly can mask another, so repeat until nothing more can be removed.
        for (var before = enough.Count; needed.Count < before;)
            (before, needed) = (needed.Count, Minimiser.Minimise(needed, isEnough, () => budget.TimeIsUp));
        return proof.Needed.ToHashSet().SetEquals(needed) ? proof : new Proof(Describe(proof.Anomaly, needed, Find(needed, forbidden), forbidden), needed);
    }

    private Dictionary<long, int> Number(IEnumerable<Anomaly> anomalies)
    {
        var named = anomalies.SelectMany(anomaly => anomaly.Operations).ToHashSet();
        var numbers = new Dictionary<long, int>();
        for (var transaction = 0; transaction < index.Table.Count; transaction++)
        {
            // In a corrected history an added operation shares its index with the recorded one after it.
            if (named.Contains(index.Table.Rows[transaction].Index))
                numbers[index.Table.Rows[transaction].Index] = transaction;
        }

        return numbers;
    }

    /// <summary>
    /// Grows a set of transactions until it proves the anomaly, or returns null. Adds the writers of the values read
    /// first, then transactions close in time.
    /// </summary>
    private List<int>? ExtendUntilProven(List<int> named, Func<List<int>, bool> isEnough)
    {
        if (isEnough(named))
            return named;
        List<int> more = [.. named.SelectMany(_excerpts.WritersFor).Distinct().Except(named), .. named];
        if (isEnough(more))
            return more;
        more = [.. Near(named).Except(more), .. more];
        return isEnough(more) ? more : null;
    }

    /// <summary>The transactions on the same keys that ran around the same time.</summary>
    private IEnumerable<int> Near(List<int> named)
    {
        var keys = named.SelectMany(transaction => index.Table.StepsOf(transaction).ToArray()).Select(step => step.Key).Distinct();
        return keys.SelectMany(key => index.StepsOf(key).ToArray()).Select(step => index.TransactionOf[step]).Distinct()
            .OrderBy(transaction => named.Min(one => Math.Abs(one - transaction))).Take(MaxWitnesses);
    }

    /// <summary>Analyzes a subset of the transactions in isolation, and returns its anomalies.</summary>
    private AnomalyLog Find(List<int> some, ForbiddenAnomalies forbidden)
    {
        var analysis = analyse(_excerpts.Of(some), forbidden, budget);
        try
        {
            analysis.Run();
        }
        catch (UndecidedException)
        {
            // What was found by then is proven.
        }

        return analysis.Log;
    }

    private Anomaly Describe(Anomaly anomaly, List<int> needed, AnomalyLog log, ForbiddenAnomalies forbidden)
    {
        var found = log.Kept.Where(other => forbidden.Contains(other.Name))
            .MaxBy(other => (string.Equals(other.Name, anomaly.Name, StringComparison.Ordinal), other.Operations.Length)) ?? anomaly;
        var others = needed.Where(transaction => !found.Operations.Contains(index.Table.Rows[transaction].Index)).Order().ToArray();
        if (others.Length == 0)
            return found;
        return found with
        {
            Proof = $"{found.Proof}\n  Together with:\n{TransactionText.Lines(index.Table, others)}",
            Operations = [.. found.Operations, .. others.Select(transaction => index.Table.Rows[transaction].Index)],
            Parts = found.Parts.Add(new AnomalyPart("Together with:", [.. others.Select(transaction => TransactionText.Line(index.Table, transaction))], [])),
        };
    }

    /// <param name="Needed">The transactions that it names, by number.</param>
    private sealed record Proof(Anomaly Anomaly, List<int> Needed);
}

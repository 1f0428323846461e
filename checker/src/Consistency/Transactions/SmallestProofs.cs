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
/// Makes anomalies show what proves them and nothing else: the transactions that are named contradict the anomaly's model also if the others had never
/// been; and without any one of them, and what was read of it, they do not.
/// </summary>
/// <param name="index">The history.</param>
/// <param name="contradictedBy">What the model forbids that anomalies of a name contradict.</param>
/// <param name="analyse">Looks for what a model forbids.</param>
/// <param name="budget">What all of it may take; beyond that anomalies stay as they are.</param>
internal sealed class SmallestProofs(
    KeyIndex index, Func<string, ForbiddenAnomalies> contradictedBy, Func<TransactionTable, ForbiddenAnomalies, CheckBudget, Analysis> analyse, CheckBudget budget)
{
    /// <summary>How many transactions of the same keys are looked through for those that show in which order others wrote.</summary>
    private const int MostWitnesses = 1000;

    private readonly Excerpts _excerpts = new(index);

    /// <summary>
    /// The anomalies with what proves them, the gravest first; of those that turn out to be the same, one. An anomaly can hold a smaller one of another name:
    /// the first of all holds none that contradicts the model that was asked for.
    /// </summary>
    /// <param name="anomalies">What was found, the gravest first.</param>
    /// <param name="asked">What the model forbids that was asked for.</param>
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
        if (Enough(proof.Needed, isEnough) is not { } enough)
            return null;
        var needed = Minimiser.Minimise(enough, isEnough, () => budget.TimeIsUp);

        // An anomaly of one name can hide another: what was needed beside others may not be without them.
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

    /// <summary>The transactions that are named, if need be with others that show what these wrote, and in which order.</summary>
    private List<int>? Enough(List<int> named, Func<List<int>, bool> isEnough)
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
            .OrderBy(transaction => named.Min(one => Math.Abs(one - transaction))).Take(MostWitnesses);
    }

    /// <summary>What is wrong with some transactions by themselves.</summary>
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

    /// <param name="Anomaly">What is wrong.</param>
    /// <param name="Needed">The transactions that it names, by number.</param>
    private sealed record Proof(Anomaly Anomaly, List<int> Needed);
}

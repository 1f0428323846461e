using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions;

/// <summary>
/// Finds the weaker consistency models that an invalid history also violates; write skew, for example, breaks plain as
/// well as strict serializability. It descends from the requested model and stops at models that hold.
/// </summary>
/// <param name="budget">When this runs out, the result is merely less precise.</param>
internal sealed class WeakerModels(Func<ForbiddenAnomalies, CheckBudget, Analysis> analyse, CheckBudget budget, TransactionOptions options)
{
    private readonly HashSet<string> _holds = new(StringComparer.Ordinal);
    private readonly HashSet<string> _seen = new(StringComparer.Ordinal);

    /// <summary>Returns the anomaly logs of the weaker models that are also violated.</summary>
    /// <param name="asked">The violated model.</param>
    /// <param name="found">The anomalies that violate it.</param>
    public List<AnomalyLog> Find(ConsistencyModel asked, IEnumerable<string> found)
    {
        var logs = new List<AnomalyLog>();
        var names = found.ToHashSet(StringComparer.Ordinal);
        var open = new Queue<string>(asked.Implies);
        while (open.TryDequeue(out var name) && !budget.TimeIsUp)
        {
            var model = ConsistencyModels.Find(name)!;
            if (_holds.Contains(name) || !_seen.Add(name))
                continue;
            if (!ConsistencyModels.ViolatedBy(names).Contains(name) && !Contradicts(model, logs, names))
            {
                _holds.UnionWith(ConsistencyModels.All.Where(weaker => ConsistencyModels.Implies(name, weaker)).Select(weaker => weaker.Name));
                continue;
            }

            foreach (var weaker in model.Implies)
                open.Enqueue(weaker);
        }

        return logs;
    }

    private bool Contradicts(ConsistencyModel model, List<AnomalyLog> logs, HashSet<string> names)
    {
        var forbidden = new ForbiddenAnomalies(model, new TransactionOptions { KeyOrder = options.KeyOrder });
        if (forbidden.IsEmpty)
            return true;
        var analysis = analyse(forbidden, budget);
        try
        {
            analysis.Run();
        }
        catch (UndecidedException)
        {
            // What was found by then is proven.
        }

        var found = analysis.Log.Counts.Keys.Where(forbidden.Contains).ToArray();
        if (found.Length == 0)
            return false;
        logs.Add(analysis.Log);
        names.UnionWith(found);
        return true;
    }
}

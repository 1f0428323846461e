using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>Finds the known deviations under which a non-linearizable group of calls becomes linearizable.</summary>
/// <param name="empty">The initial contents.</param>
/// <param name="budget">Shared by all groups.</param>
internal sealed class DeviationSearch<T>(T empty, string kind, SearchBudget budget)
    where T : IEquatable<T>
{
    private const string NonSnapshotRead = "a read of several moments";

    /// <summary>
    /// Reports the known deviations from the specification that make these calls linearizable. Returns null if the
    /// search finds none.
    /// </summary>
    public List<Finding>? Explain(List<SharedCall<T>> calls)
    {
        if (FindFewest(calls) is { } findings)
            return findings;
        if (calls.TrueForAll(call => call.Split is null)
            || FindFewest([.. calls.SelectMany(call => call.Split?.Invoke() ?? [call])]) is not { } others)
            return null;
        const string Message = "A Query or Scan saw its items at different moments. DynamoDB allows that, but "
            + "elastickv reads them from one snapshot.";
        var doubt = new Finding(HistoryKinds.NotInModel, Message)
        {
            Key = calls[0].Call.Key,
            IsDoubt = true,
            Subject = NonSnapshotRead,
        };
        return [.. others, doubt];
    }

    /// <summary>
    /// Finds a minimal set of deviations that allows a linearization, by retrying without each one. Returns null if
    /// there is none.
    /// </summary>
    private List<Finding>? FindFewest(List<SharedCall<T>> calls)
    {
        if (Find(calls, _ => true) is not { } findings)
            return null;
        foreach (var variant in findings.Select(finding => finding.Variant).Distinct(StringComparer.Ordinal).ToList())
        {
            var others = findings.FindAll(finding => finding.Variant != variant);
            findings = Find(calls, deviation => others.Exists(other => other.Variant == deviation.Variant)) ?? findings;
        }

        return findings;
    }

    private List<Finding>? Find(List<SharedCall<T>> calls, Func<Deviation, bool> admits, bool readsNarrow = false)
    {
        var model = new SpecificationModel<T>(empty, calls, admits) { ReadsNarrow = readsNarrow };
        var search = LinearizableModel.Of(model);
        var partition = Partitioner.Split(model.Table, KeyGroups.ByKey(model.Table), search.IsReadOnly).Single();
        if (search.FindOrder(partition, budget) is not { } order)
            return null;
        var run = new SequentialRun<T>(empty, kind, partition.Key) { Admits = admits };
        if (order.Calls.Select(partition.Full).All(call => model.StepsOf(call).All(step => run.TryRun(call, step))))
            return run.Findings;
        return readsNarrow ? null : Find(calls, admits, readsNarrow: true);
    }
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions;

/// <summary>
/// Checks a transactional history against a consistency model, as Elle does. An <c>info</c> transaction counts as
/// committed only if one of its writes was read. The verdict is unknown if no read completed, a limit is reached, or a
/// value was written twice.
/// </summary>
/// <param name="consistency">One of the names of <see cref="ConsistencyModels"/>.</param>
internal sealed class TransactionChecker(
    TransactionModel model, string consistency = TransactionChecker.UsualConsistency, SearchLimits? limits = null, TimeProvider? clock = null, TransactionOptions? options = null) : IChecker
{
    /// <summary>The consistency model that is checked by default.</summary>
    public const string UsualConsistency = "strict-serializable";

    /// <summary>
    /// The time limit for finding weaker models that are also violated, which only refines the report.
    /// </summary>
    private static readonly TimeSpan TimeToFindWeaker = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan MinimizationTimeout = TimeSpan.FromSeconds(3);

    private readonly ConsistencyModel _model =
        ConsistencyModels.Find(consistency) ?? throw new ArgumentException(
            $"\"{consistency}\" is not a consistency model", nameof(consistency));

    private readonly ForbiddenAnomalies _forbidden = new(ConsistencyModels.Find(consistency)!, options ?? new TransactionOptions());

    /// <summary>The checker name in the result. Defaults to the transaction model's name.</summary>
    public string Name { get; init; } = model.Name();

    /// <summary>Whether to spend extra time reducing each anomaly to the transactions that prove it.</summary>
    public bool Explains { get; init; } = true;

    /// <summary>The ordering information (real time, process order) that the history must provide.</summary>
    public HistoryNeeds Needs => _forbidden.Needs;

    /// <summary>The requested consistency model or anomaly list, for messages.</summary>
    private string RequestedModel => options is { IsOnlyAnomalies: true } ? string.Join(", ", options.Anomalies) : consistency;

    /// <summary>Checks a run's transactions, ignoring its other operations.</summary>
    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        try
        {
            var table = TransactionTable.Of(model, run.History.Where(operation => operation.Function == FunctionName.Txn));
            return Check(table, cancellationToken).Result;
        }
        catch (MalformedHistoryException e)
        {
            var finding = new Finding(HistoryKinds.MalformedHistory, e.Message);
            return new CheckResult(Name, Verdict.Unknown, [finding], ImmutableSortedDictionary<string, long>.Empty);
        }
    }

    /// <exception cref="OperationCanceledException">The check was cancelled.</exception>
    public TransactionReport Check(TransactionTable table, CancellationToken cancellationToken)
    {
        var budget = new CheckBudget(limits ?? SearchLimits.Default, clock ?? TimeProvider.System, cancellationToken);
        var analysis = Analyse(table, _forbidden, budget);
        Finding? gap = null;
        try
        {
            analysis.Run();
        }
        catch (UndecidedException e)
        {
            gap = new Finding(e.Kind, e.Message);
        }

        return Summarise(table, analysis, FindWeaker(table, analysis.Log, cancellationToken), gap, cancellationToken);
    }

    private static Analysis Analyse(TransactionTable table, ForbiddenAnomalies forbidden, CheckBudget budget) =>
        table.Model == TransactionModel.ListAppend ? new AppendAnalysis(table, forbidden, budget) : new RegisterAnalysis(table, forbidden, budget);

    /// <summary>Returns the anomalies that violate weaker models, if the requested model is violated.</summary>
    private List<AnomalyLog> FindWeaker(TransactionTable table, AnomalyLog log, CancellationToken cancellationToken)
    {
        var names = log.Counts.Keys.Where(_forbidden.Contains).ToArray();
        if (names.Length == 0 || options is { IsOnlyAnomalies: true })
            return [];
        var most = (limits ?? SearchLimits.Default) with { Time = TimeToFindWeaker };
        var budget = new CheckBudget(most, clock ?? TimeProvider.System, cancellationToken);
        return new WeakerModels((forbidden, within) => Analyse(table, forbidden, within), budget, options ?? new TransactionOptions()).Find(_model, names);
    }

    /// <summary>Sorts the anomalies most severe first, and minimizes them if explanations are enabled.</summary>
    private ImmutableArray<Anomaly> Prove(TransactionTable table, AnomalyLog log, CancellationToken cancellationToken)
    {
        var anomalies = log.Kept.OrderByDescending(anomaly => ConsistencyModels.ViolatedBy([anomaly.Name]).Length).ToImmutableArray();
        if (anomalies.IsEmpty || !Explains)
            return anomalies;
        var budget = new CheckBudget((limits ?? SearchLimits.Default) with { Time = MinimizationTimeout }, clock ?? TimeProvider.System, cancellationToken);
        return new SmallestProofs(new KeyIndex(table), ContradictedBy, Analyse, budget).Of(anomalies, _forbidden);
    }

    /// <summary>
    /// Returns the anomalies forbidden by the model that <c>anomaly</c> most directly violates. Falls back to the
    /// anomalies that this check forbids.
    /// </summary>
    private ForbiddenAnomalies ContradictedBy(string anomaly) =>
        options is not { IsOnlyAnomalies: true } && ConsistencyModels.Opposing(anomaly) is { } model
            ? new ForbiddenAnomalies(model, new TransactionOptions { KeyOrder = options?.KeyOrder ?? OrderLevel.Data })
            : _forbidden;

    private TransactionReport Summarise(TransactionTable table, Analysis analysis, List<AnomalyLog> weaker, Finding? gap, CancellationToken cancellationToken)
    {
        var log = new AnomalyLog();
        var news = ConsistencyModels.Telling([.. weaker.SelectMany(one => one.Counts.Keys).Where(_forbidden.Contains).Distinct(StringComparer.Ordinal)]);
        foreach (var one in weaker)
            log.MergeNewTypes(one, news.Contains);
        log.MergeNewTypes(analysis.Log, _forbidden.Contains);
        var names = log.Counts.Keys.ToImmutableArray();
        var violated = ConsistencyModels.ViolatedBy(names);
        var weakest = ConsistencyModels.Weakest(violated);
        var anomalies = Prove(table, log, cancellationToken);
        var findings = ImmutableArray.CreateBuilder<Finding>();
        if (!names.IsEmpty)
            findings.Add(DescribeModels(log, names, weakest));
        findings.AddRange(anomalies.Select(anomaly => new Finding(anomaly.Name, anomaly.Summary) { Operations = anomaly.Operations, Key = anomaly.Key }));
        var reads = CountReads(table);
        if (gap is not null)
            findings.Add(gap);
        if (reads == 0)
            findings.Add(new Finding(CoverageKinds.NoReads, "No read completed, so there is nothing to check."));
        if (_forbidden.IsEmpty)
            findings.Add(new Finding(HistoryKinds.NotDecided,
                $"{consistency} applies to single objects, so transaction anomalies cannot decide it. Use "
                    + "strict-serializable, or check a linearizable model."));
        if (analysis.IsPartlyDecided)
            findings.Add(new Finding(HistoryKinds.PartlyDecided,
                $"No anomaly that {RequestedModel} forbids was found, but the search for this model is incomplete; "
                    + "snapshot-isolation is checked completely."));
        var isUndecided = gap is not null || reads == 0 || _forbidden.IsEmpty;
        var verdict = !names.IsEmpty ? Verdict.Invalid : isUndecided ? Verdict.Unknown : Verdict.Valid;
        var result = new CheckResult(Name, verdict, findings.ToImmutable(), BuildCounts(table, analysis, reads));
        return new TransactionReport(result, anomalies, weakest, violated.RemoveRange(weakest));
    }

    private static Finding DescribeModels(AnomalyLog log, ImmutableArray<string> names, ImmutableArray<string> weakest)
    {
        var found = names.Select(name => $"{log.Counts[name]} × {name}");
        return new Finding(HistoryKinds.NotConsistent,
            $"The history is not {string.Join(", not ", weakest)}, nor anything stronger: {string.Join(", ", found)}.");
    }

    private ImmutableSortedDictionary<string, long> BuildCounts(TransactionTable table, Analysis analysis, long reads) =>
        ImmutableSortedDictionary<string, long>.Empty
            .Add("transactions", table.Count)
            .Add("keys", table.Keys.Count)
            .Add("steps", table.Steps.Length)
            .Add("reads", reads)
            .Add("dependencies", analysis.DependencyCount)
            .Add("allowed-anomalies", analysis.Log.Counts.Where(pair => !_forbidden.Contains(pair.Key)).Sum(pair => pair.Value));

    private static long CountReads(TransactionTable table)
    {
        var reads = 0L;
        foreach (ref readonly var step in table.Steps)
            reads += step.Kind == StepKind.Read ? 1 : 0;
        return reads;
    }
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Asks a model of histories about a run, as <c>check</c> does about a file: both give the same answer.</summary>
/// <param name="name">What the answer is called in the verdict.</param>
/// <param name="model">One of the names in <see cref="HistoryModelCatalogue"/>.</param>
/// <param name="consistency">One of the model's; null for its usual one.</param>
public sealed class ModelChecker(string name, string model, string? consistency = null) : IChecker
{
    private readonly IHistoryModel _model = HistoryModelCatalogue.Find(model) ?? throw new ArgumentException($"there is no model {model}", nameof(model));

    public string Name => name;

    /// <summary>What each key or account begins as, where the model <see cref="IHistoryModel.HasInitial"/>.</summary>
    public OperationValue Initial { get; init; }

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        try
        {
            var check = _model.Begin(new CheckRequest
            {
                Consistency = consistency,
                Initial = Initial,
                All = true,
                ClocksUntil = TouchedClocks.Since(run.Timeline),
            });
            var skipped = new HashSet<int>();
            foreach (var operation in run.History)
            {
                var isSkipped = run.OnlyKeys is { } keys && (operation.Type == OperationType.Invoke
                    ? !keys.Contains(operation.Key ?? "") && skipped.Add(operation.Process)
                    : skipped.Remove(operation.Process));
                if (!isSkipped)
                    check.Add(operation);
            }

            var report = check.Decide(SearchLimits.Default, cancellationToken);
            return report.Result with { Checker = name, Explanation = report.Explanation ?? report.Result.Explanation };
        }
        catch (MalformedHistoryException e)
        {
            return new CheckResult(name, Verdict.Unknown, [new Finding(HistoryKinds.MalformedHistory, e.Message)], ImmutableSortedDictionary<string, long>.Empty);
        }
    }
}

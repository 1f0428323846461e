using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Checks a test run against a history model, with the same result that <c>check</c> gives for its history file.
/// </summary>
/// <param name="name">The checker name in the result.</param>
/// <param name="model">One of the names in <see cref="HistoryModelCatalogue"/>.</param>
/// <param name="consistency">The consistency model; null for the default.</param>
internal sealed class ModelChecker(string name, string model, string? consistency = null) : IChecker
{
    private readonly IHistoryModel _model = HistoryModelCatalogue.Find(model) ?? throw new ArgumentException($"there is no model {model}", nameof(model));

    public string Name => name;

    /// <summary>
    /// The initial value of each key or account. Applies only if <see cref="IHistoryModel.HasInitial"/> is true.
    /// </summary>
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
            foreach (var operation in run.History)
                check.Add(operation);

            var report = check.Decide(SearchLimits.Default, cancellationToken);
            return report.Result with { Checker = name, Explanation = report.Explanation ?? report.Result.Explanation };
        }
        catch (MalformedHistoryException e)
        {
            return new CheckResult(name, Verdict.Unknown, [new Finding(HistoryKinds.MalformedHistory, e.Message)], ImmutableSortedDictionary<string, long>.Empty);
        }
    }
}

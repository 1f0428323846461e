using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Histories.Parsing;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Runs an invariant on a history, discards violations that unsupported operations could explain, and minimizes the
/// rest where possible.
/// </summary>
/// <param name="name">The checker name in the result.</param>
/// <param name="needs">The ordering information that the history must provide.</param>
/// <param name="lasting">
/// The violation kinds whose proofs can be minimized, because other calls cannot explain them away.
/// </param>
internal sealed class InvariantCheck(string name, Func<IInvariant> create, HistoryNeeds needs, CheckRequest request, IReadOnlyCollection<string> lasting) : IFileHistoryCheck
{
    private static readonly TimeSpan MinimizationTimeout = TimeSpan.FromSeconds(1);

    private readonly CallTable _table = new(needs);

    public bool NeedsValues { get; init; } = true;

    public void Add(Operation operation) => _table.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) =>
        CallReader.ReadInto(_table, input, progressed, NeedsValues);

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        var seen = Observe(_table);
        var result = seen.ToResult(name, _table.Count);
        if (result.Verdict == Verdict.Invalid && !seen.Unknown.IsEmpty)
            result = seen.Unknown.Complete(Judge(seen.Unknown.Unaffected(_table)), _table.Count);
        if (lasting.Count > 0 && result.Verdict == Verdict.Invalid && request.Explains)
            result = new SmallestViolations(_table, lasting, needs, Judge, new CheckBudget(limits with { Time = MinimizationTimeout }, request.Clock, cancellationToken)).Of(result);
        return new CheckReport(result, result.Explanation) { Consistency = seen.Consistency };

        CheckResult Judge(CallTable table) => Observe(table).ToResult(name, table.Count);

        Observations Observe(CallTable table)
        {
            var observations = new Observations();
            create().Judge(table, observations, cancellationToken);
            return observations;
        }
    }
}

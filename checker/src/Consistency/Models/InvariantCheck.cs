using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Histories.Parsing;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>A check of an invariant.</summary>
/// <param name="name">What the answer is called.</param>
/// <param name="create">Makes the invariant, which judges one history.</param>
/// <param name="needs">What a history must tell.</param>
/// <param name="request">How it is asked.</param>
/// <param name="lasting">The violations that some calls show whatever else happened, of which not all that are named may be needed.</param>
internal sealed class InvariantCheck(string name, Func<IInvariant> create, HistoryNeeds needs, CheckRequest request, IReadOnlyCollection<string> lasting) : IFileHistoryCheck
{
    /// <summary>How long it is looked for what of a violation is needed to prove it.</summary>
    private static readonly TimeSpan TimeToProve = TimeSpan.FromSeconds(1);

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
            result = new SmallestViolations(_table, lasting, needs, Judge, new CheckBudget(limits with { Time = TimeToProve }, request.Clock, cancellationToken)).Of(result);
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

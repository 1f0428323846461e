using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Histories.Parsing;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Checks a history against the specification of a store's API. Keys that only one process used are compared reply by
/// reply, and each kind of difference is reported once. All other keys are checked for linearizability: there a wrong
/// reply may be a stale read or a lost write, even if no other operation overlaps it.
/// </summary>
/// <param name="name">The name of the model.</param>
/// <param name="store">What the store is called, such as Redis.</param>
/// <param name="request">How it is asked.</param>
internal abstract class SpecificationCheck(string name, string store, CheckRequest request) : IFileHistoryCheck
{
    private readonly CallTable _table = new();
    private readonly CallTable _shared = new();
    private readonly List<Finding> _differences = [];
    private readonly List<Finding> _uncovered = [];
    private long _compared;

    public CheckReport? Found { get; private set; }

    protected long? ClocksUntil => request.ClocksUntil;

    /// <summary>The model of the calls that <see cref="CompareOrShare"/> returns.</summary>
    protected abstract LinearizableModel Model { get; }

    public void Add(Operation operation) => _table.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) => CallReader.ReadInto(_table, input, progressed);

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        var shared = CompareOrShare(_table, cancellationToken);
        if (shared.Count == 0)
            return Report(linearizability: null);
        Found = Report(linearizability: null);
        foreach (var call in shared.OrderBy(call => call.Start))
            _shared.Add(call);
        var checker = new LinearizabilityChecker(Model, limits, request.Clock) { StopsAtProof = !request.All };
        return Report(request.Explains
            ? checker.CheckAndExplain(_shared, cancellationToken, decided => Found = Report(decided))
            : checker.Check(_shared, cancellationToken));
    }

    /// <summary>
    /// Compares the replies on private keys, and returns the calls on shared ones, each with its group as key.
    /// </summary>
    protected abstract List<Call> CompareOrShare(CallTable table, CancellationToken cancellationToken);

    protected void AddComparison(long replies, IEnumerable<Finding> differences)
    {
        _compared += replies;
        _differences.AddRange(differences);
    }

    protected void AddUncovered(string? group, in Call call, string what)
    {
        var message = $"The {store} model does not cover {what} as used in #{call.Index}, so the keys involved "
            + "were not fully checked.";
        _uncovered.Add(new Finding("not-in-model", message)
        {
            Key = group,
            Operations = [call.Index],
            IsDoubt = true,
            Subject = what,
        });
    }

    private CheckReport Report(CheckResult? linearizability)
    {
        List<Finding> doubts = [.. _uncovered.DistinctBy(finding => finding.Subject)];
        if (linearizability is null && _compared == 0)
            doubts.Add(new Finding("no-reads", $"No reply could be compared with {store}.") { IsDoubt = true });
        var verdict = _differences.Count > 0 ? Verdict.Invalid : doubts.Count > 0 ? Verdict.Unknown : Verdict.Valid;
        var looked = (linearizability?.Looked ?? ImmutableSortedDictionary<string, long>.Empty)
            .SetItem("operations", _table.Count)
            .SetItem("concurrent-operations", _shared.Count)
            .SetItem("sequential-replies", _compared)
            .SetItem("different-replies", _differences.Count);
        var result = new CheckResult(
            name,
            linearizability?.Verdict > verdict ? linearizability.Verdict : verdict,
            [.. linearizability?.Findings ?? [], .. _differences.DistinctBy(finding => finding.Variant), .. doubts],
            looked)
        {
            Explanation = linearizability?.Explanation,
        };
        return new CheckReport(result, result.Explanation);
    }
}

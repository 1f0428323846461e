using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Histories.Parsing;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Checks a history against the specification of a store's API. Keys that only one process used are compared reply by
/// reply, and each kind of difference is reported once. All other keys are checked for linearizability: there a wrong
/// reply may be a stale read or a lost write, even if no other operation overlaps it. In both, a reply that a
/// <see cref="Deviation"/> explains exactly is reported under that name, and checking goes on.
/// </summary>
/// <param name="store">The store's display name, such as Redis.</param>
/// <param name="empty">The initial contents.</param>
internal abstract class SpecificationCheck<T>(string name, string store, T empty, CheckRequest request)
    : IFileHistoryCheck
    where T : IEquatable<T>
{
    private readonly CallTable _table = new();
    private readonly List<Finding> _differences = [];
    private readonly List<Finding> _uncovered = [];
    private List<SharedCall<T>> _shared = [];
    private long _compared;

    public CheckReport? Found { get; private set; }

    protected long? ClocksUntil => request.ClocksUntil;

    protected string Store => store;

    protected string Incompatible => $"{name}-incompatible";

    public void Add(Operation operation) => _table.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) => CallReader.ReadInto(_table, input, progressed);

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        _shared = CompareOrShare(_table, cancellationToken);
        if (_shared.Count == 0)
            return Report(linearizability: null);
        Found = Report(linearizability: null);
        var budget = new SearchBudget(limits, request.Clock, cancellationToken);
        var model = new SpecificationModel<T>(empty, _shared, _ => false);
        var strict = CreateChecker(model, budget).Check(model.Table, cancellationToken);
        return Report(strict.Verdict == Verdict.Invalid ? CheckWithDeviations(strict, budget) : strict);
    }

    /// <summary>
    /// Compares the replies on keys that only one process used with the specification. Returns the other calls for the
    /// linearizability check, keyed by their group of related keys.
    /// </summary>
    protected abstract List<SharedCall<T>> CompareOrShare(CallTable table, CancellationToken cancellationToken);

    protected void AddComparison(long replies, IEnumerable<Finding> differences)
    {
        _compared += replies;
        foreach (var finding in differences)
            (finding.IsDoubt ? _uncovered : _differences).Add(finding);
    }

    protected void AddUncovered(string? group, in Call call, string what)
    {
        var message = $"The {store} model does not cover {what} as used in #{call.Index}, so the keys involved "
            + "were not fully checked.";
        _uncovered.Add(new Finding(HistoryKinds.NotInModel, message)
        {
            Key = group,
            Operations = [call.Index],
            IsDoubt = true,
            Subject = what,
        });
    }

    private static bool IsProof(Finding finding) => finding.Kind == HistoryKinds.NotLinearizable;

    private LinearizabilityChecker CreateChecker(SpecificationModel<T> model, SearchBudget budget) =>
        new(LinearizableModel.Of(model), budget.ShortenTo(TimeSpan.MaxValue).Limits, request.Clock);

    /// <summary>Rechecks the non-linearizable groups with the known deviations allowed.</summary>
    private CheckResult CheckWithDeviations(CheckResult strict, SearchBudget budget)
    {
        Found = Report(strict);
        var groups = _shared.ToLookup(call => call.Call.Key, StringComparer.Ordinal);
        var search = new DeviationSearch<T>(empty, Incompatible, budget);
        var unexplained = new List<Finding>();
        foreach (var proof in strict.Findings.Where(IsProof).TakeWhile(_ => request.All || unexplained.Count == 0))
        {
            if (search.Explain([.. groups[proof.Key]]) is { } findings)
                AddComparison(replies: 0, findings);
            else
                unexplained.Add(proof);
        }

        var undecided = strict.Findings.RemoveAll(IsProof);
        if (unexplained.Count == 0)
            return strict with { Verdict = undecided.IsEmpty ? Verdict.Valid : Verdict.Unknown, Findings = undecided };

        // The strict proof may rest on a deviation, so keep it only if there is no time for a better one.
        var model = new SpecificationModel<T>(empty, unexplained.SelectMany(proof => groups[proof.Key]), _ => true);
        var checker = CreateChecker(model, budget);
        var again = request.Explains
            ? checker.CheckAndExplain(model.Table, budget.CancellationToken)
            : checker.Check(model.Table, budget.CancellationToken);
        var proofs = again.Findings.Where(IsProof).UnionBy(unexplained, proof => proof.Key, StringComparer.Ordinal);
        return strict with { Findings = [.. proofs, .. undecided], Explanation = again.Explanation };
    }

    private CheckReport Report(CheckResult? linearizability)
    {
        List<Finding> doubts = [.. _uncovered.DistinctBy(finding => finding.Subject)];
        if (linearizability is null && _compared == 0)
            doubts.Add(new Finding(
                CoverageKinds.NoReads, $"No reply could be compared with {store}.")
            { IsDoubt = true });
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

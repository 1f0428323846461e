using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Histories.Parsing;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Checks a history against Redis. Keys that only one process used are compared reply by reply, and each kind of
/// difference is reported once. All other keys are checked for linearizability: there a wrong reply may be a stale
/// read or a lost write, even if no other operation overlaps it.
/// </summary>
internal sealed class RedisCheck(CheckRequest request) : IFileHistoryCheck
{
    private readonly CallTable _table = new();
    private readonly CallTable _shared = new();
    private readonly RedisModel _model = new();
    private readonly List<Finding> _differences = [];
    private readonly List<Finding> _uncovered = [];
    private long _compared;

    public CheckReport? Found { get; private set; }

    public void Add(Operation operation) => _table.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) => CallReader.ReadInto(_table, input, progressed);

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        var shared = new List<Call>();
        foreach (var group in RedisGroups.Split([.. _table.Select(call => RedisCall.Parse(call, request.ClocksUntil))]))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var calls = group.Where(call => call.Matters).ToList();
            var isSequential = group.DistinctBy(call => call.Call.Process).Count() == 1
                && calls.SkipLast(1).All(call => call.Call.IsOk);
            if (!CanCheck(group.Key, calls, isSequential) || !calls.Exists(call => call.Call.IsOk))
                continue;

            var isTimed = calls.SelectMany(call => call.Commands).Any(command => command.MaySetExpiry);
            if (isSequential)
                Compare(group.Key, calls);
            else
                shared.AddRange(calls.Select(call => _model.Add(call, isTimed) with { Key = group.Key }));
        }

        if (shared.Count == 0)
            return Report(linearizability: null);

        Found = Report(linearizability: null);
        foreach (var call in shared.OrderBy(call => call.Start))
            _shared.Add(call);
        var checker = new LinearizabilityChecker(LinearizableModel.Of(_model), limits, request.Clock)
        {
            StopsAtProof = !request.All,
        };
        return Report(request.Explains
            ? checker.CheckAndExplain(_shared, cancellationToken, decided => Found = Report(decided))
            : checker.Check(_shared, cancellationToken));
    }

    /// <summary>Reports what is outside the model. Only a sequential check can go on past an unknown command.</summary>
    private bool CanCheck(string group, List<RedisCall> calls, bool isSequential)
    {
        var canCheck = true;
        foreach (var call in calls)
        {
            if (call.IsMalformed)
                Skip(call, $"the operation {CallText.Shorten(call.Call.Function)} with such a value", stops: true);
            else if (!isSequential && !call.IsTransaction && call.Steps.Length > 1)
                Skip(call, "a sequence on keys that other processes use", stops: true);

            foreach (var command in call.Commands.Where(command => !command.IsCovered))
                Skip(call, CallText.OfValue(OperationValue.Of(command.Name)), !isSequential || command.HasUnknownReach);
        }

        return canCheck;

        void Skip(RedisCall call, string what, bool stops)
        {
            canCheck &= !stops;
            var message = $"The Redis model does not cover {what} as used in #{call.Call.Index}, so the keys involved "
                + "were not fully checked.";
            _uncovered.Add(new Finding("not-in-model", message)
            {
                Key = group,
                Operations = [call.Call.Index],
                IsDoubt = true,
                Subject = what,
            });
        }
    }

    private void Compare(string group, List<RedisCall> calls)
    {
        var check = new CompatibilityCheck(group);
        foreach (var call in calls.Where(call => call.Call.IsOk))
            check.Add(call);
        _differences.AddRange(check.Findings);
        _compared += check.Compared;
    }

    private CheckReport Report(CheckResult? linearizability)
    {
        List<Finding> doubts = [.. _uncovered.DistinctBy(finding => finding.Subject)];
        if (linearizability is null && _compared == 0)
            doubts.Add(new Finding("no-reads", "No reply could be compared with Redis.") { IsDoubt = true });

        var verdict = _differences.Count > 0 ? Verdict.Invalid : doubts.Count > 0 ? Verdict.Unknown : Verdict.Valid;
        var looked = (linearizability?.Looked ?? ImmutableSortedDictionary<string, long>.Empty)
            .SetItem("operations", _table.Count)
            .SetItem("concurrent-operations", _shared.Count)
            .SetItem("sequential-replies", _compared)
            .SetItem("different-replies", _differences.Count);
        var result = new CheckResult(
            RedisHistory.ModelName,
            linearizability?.Verdict > verdict ? linearizability.Verdict : verdict,
            [.. linearizability?.Findings ?? [], .. _differences.DistinctBy(finding => finding.Variant), .. doubts],
            looked)
        {
            Explanation = linearizability?.Explanation,
        };
        return new CheckReport(result, result.Explanation);
    }
}

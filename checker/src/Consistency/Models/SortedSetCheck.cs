using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.SortedSets;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Histories.Parsing;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Checks sorted sets: each read must be ordered by score and member, contain only added members and omit none in its
/// range, and each member's scores must be linearizable.
/// </summary>
internal sealed class SortedSetCheck(CheckRequest request) : IFileHistoryCheck
{
    private readonly EventLog _events = new();

    public void Add(Operation operation) => _events.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) => CallReader.ReadInto(_events, input, progressed);

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        var seen = new Observations();
        var result = Check(_events, seen, limits, cancellationToken);
        if (result.Verdict == Verdict.Invalid && !seen.Unknown.IsEmpty)
        {
            var rest = Check(Unaffected(seen.Unknown), new Observations(), limits, cancellationToken);
            result = seen.Unknown.Complete(rest, result.Looked["operations"]);
        }

        return new CheckReport(result, result.Explanation);
    }

    /// <summary>
    /// Returns the events of the sets that no unsupported operation touched. Completions are matched by process, since
    /// they may lack the key.
    /// </summary>
    private List<Operation> Unaffected(UnknownCalls unknown)
    {
        var open = new HashSet<int>();
        return _events.Where(IsKept).ToList();

        bool IsKept(Operation operation) => operation.Type == OperationType.Invoke
            ? !unknown.Affects(operation.Key) && open.Add(operation.Process)
            : open.Remove(operation.Process);
    }

    private CheckResult Check(
        IEnumerable<Operation> events, Observations observations, SearchLimits limits, CancellationToken cancellationToken)
    {
        var names = new MemberNames();
        foreach (var invocation in events.Where(operation => operation.Type == OperationType.Invoke))
            names.Add(invocation);
        if (names.Mixed is var (set, member))
            observations.Unprovable(
                set.Length == 0 ? null : set,
                HistoryKinds.NotInModel,
                $"the score of {member} in {set} is both set and incremented.");
        var members = new MemberHistory(names, observations);
        foreach (var operation in events)
            members.Add(operation);
        var whole = observations.ToResult(SortedSetModel.ModelName, events.Count(operation => operation.Type == OperationType.Invoke));
        ImmutableArray<CheckResult> scores =
        [
            .. Check(members.Registers, LinearizableModel.Register(), limits, cancellationToken),
            .. Check(members.Counters, LinearizableModel.Counter(), limits, cancellationToken),
        ];
        return whole with
        {
            Verdict = scores.Select(score => score.Verdict).Append(whole.Verdict).Max(),
            Findings = [.. whole.Findings, .. scores.SelectMany(score => score.Findings)],
            Looked = whole.Looked.SetItem("members", scores.Sum(score => score.Looked["keys"])),
            Explanation = scores.Select(score => score.Explanation).Append(whole.Explanation).FirstOrDefault(explanation => explanation is not null),
        };
    }

    private IEnumerable<CheckResult> Check(CallTable calls, LinearizableModel model, SearchLimits limits, CancellationToken cancellationToken)
    {
        if (calls.Count > 0)
            yield return new LinearizabilityChecker(model, limits, request.Clock) { StopsAtProof = !request.All }.CheckAndExplain(calls, cancellationToken);
    }
}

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
/// Asks whether sorted sets behaved: each answer is in order of score and then of member, holds nobody whom nobody added and everybody who was certainly in its range,
/// and every score is explained by one order of the operations on its member.
/// </summary>
internal sealed class SortedSetCheck(CheckRequest request) : IFileHistoryCheck
{
    private readonly EventLog _events = new();

    public void Add(Operation operation) => _events.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) => CallReader.ReadInto(_events, input, progressed);

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        var observations = new Observations();
        var names = new MemberNames();
        foreach (var invocation in _events.Where(operation => operation.Type == OperationType.Invoke))
            names.Add(invocation);
        if (names.Mixed is var (set, member))
            observations.Doubt("not-in-model", $"the score of {member} in {set} is both set and incremented.");
        var members = new MemberHistory(names, observations);
        foreach (var operation in _events)
            members.Add(operation);
        var whole = observations.ToResult(SortedSetModel.ModelName, _events.Count(operation => operation.Type == OperationType.Invoke));
        ImmutableArray<CheckResult> scores =
        [
            .. Judge(members.Registers, LinearizableModel.Register(), limits, cancellationToken),
            .. Judge(members.Counters, LinearizableModel.Counter(), limits, cancellationToken),
        ];
        var result = whole with
        {
            Verdict = scores.Select(score => score.Verdict).Append(whole.Verdict).Max(),
            Findings = [.. whole.Findings, .. scores.SelectMany(score => score.Findings)],
            Looked = whole.Looked.SetItem("members", scores.Sum(score => score.Looked["keys"])),
            Explanation = scores.Select(score => score.Explanation).Append(whole.Explanation).FirstOrDefault(explanation => explanation is not null),
        };
        return new CheckReport(result, result.Explanation);
    }

    private IEnumerable<CheckResult> Judge(CallTable calls, LinearizableModel model, SearchLimits limits, CancellationToken cancellationToken)
    {
        if (calls.Count > 0)
            yield return new LinearizabilityChecker(model, limits, request.Clock) { StopsAtProof = !request.All }.CheckAndExplain(calls, cancellationToken);
    }
}

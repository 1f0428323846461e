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
/// Checks that each read of a sorted set is in order, and that each set is linearizable as a whole. Its members are
/// checked alone first, which gives a violation of one member a more exact kind and a shorter proof.
/// </summary>
internal sealed class SortedSetCheck(CheckRequest request) : IFileHistoryCheck
{
    public const string ModelName = "sorted-set";

    private readonly EventLog _events = new();

    public void Add(Operation operation) => _events.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) => CallReader.ReadInto(_events, input, progressed);

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        var seen = new Observations();
        var table = CallTable.Pair(_events.Select(operation => operation with { Value = OperationValue.Nil }));
        foreach (var call in table.Where(call => !SortedSetCalls.IsSupported(call)))
        {
            var operation = $"{call.Function} {CallText.OfValue(_events.ValueAt(call.Start))}";
            seen.NotInModel(call, $"the sorted set model does not support the operation {operation}.");
        }

        var calls = table.Where(call => SortedSetCalls.IsSupported(call) && (call.IsOk || !call.IsRead))
            .Select(Normalize).Where(call => !seen.Unknown.Affects(call.Key)).ToList();
        var members = calls.Where(call => !SortedSetCalls.IsRead(call))
            .GroupBy(call => (Set: call.Key, Name: call.Value[0].Text!)).ToList();
        var names = members.Select(member => member.Key).ToHashSet();
        var reads = calls.Where(call => call.IsOk && SortedSetCalls.IsRead(call)).ToList();
        var invalid = reads.Where(read => !CheckRead(read, names, seen)).Select(read => read.Key).ToHashSet();
        var readsOfSet = reads.ToLookup(read => read.Key, MemberCalls.IndexScores, StringComparer.Ordinal);

        var alone = members.ToLookup(member => member.All(call => call.Function is FunctionName.Incr))
            .Select(alike => Check(
                alike.SelectMany(member => MemberCalls.Of(member.Key.Name, member, readsOfSet[member.Key.Set])),
                alike.Key ? LinearizableModel.Counter() : LinearizableModel.Register()))
            .Where(result => result.Verdict == Verdict.Invalid).ToList();
        var violations = alone.SelectMany(result => result.Findings).Where(IsViolation).ToList();
        var keys = violations.Select(finding => finding.Key).ToHashSet(StringComparer.Ordinal);
        invalid.UnionWith(names.Where(one => keys.Contains($"{one.Set}.{one.Name}")).Select(one => one.Set));

        var whole = Check(
            calls.Where(call => !invalid.Contains(call.Key) && (request.All || invalid.Count == 0)),
            LinearizableModel.Of(new WholeSetModel()));
        var wholeFindings = whole.Findings.Where(one => one.Kind != CoverageKinds.NoReads).Select(NameKind).ToList();

        seen.Reads = reads.Count;
        seen.Count("members", members.Count);
        var own = seen.ToResult(ModelName, table.Count);
        List<CheckResult> results = [.. alone, own, .. wholeFindings.Count > 0 ? [whole] : (CheckResult[])[]];
        var all = own with
        {
            Verdict = results.Max(result => result.Verdict),
            Findings = [.. own.Findings.Concat(violations).Concat(wholeFindings).OrderBy(one => !IsViolation(one))],
            Explanation = results.Select(result => result.Explanation).FirstOrDefault(one => one is not null),
        };
        return new CheckReport(all, all.Explanation);

        CheckResult Check(IEnumerable<Call> some, LinearizableModel model)
        {
            var sorted = new CallTable();
            foreach (var call in some.OrderBy(call => call.Start))
                sorted.Add(call);
            return new LinearizabilityChecker(model, limits, request.Clock) { StopsAtProof = !request.All }
                .CheckAndExplain(sorted, cancellationToken);
        }
    }

    private static bool IsViolation(Finding finding) => finding.Kind != EvidenceKinds.GaveUp
        && finding.Kind != CoverageKinds.NoReads && finding.Kind != HistoryKinds.NotInModel;

    private static Finding NameKind(Finding finding) =>
        finding.Subject is null ? finding : finding with { Kind = HistoryKinds.LeftOut, Subject = null, Wrong = null };

    /// <summary>Reports a read that is wrong in any order of the operations, and then returns false.</summary>
    private static bool CheckRead(Call read, HashSet<(string? Set, string Name)> names, Observations seen)
    {
        var fault = SortedSetCalls.FindFault(read);
        var phantom = SortedSetCalls.Open(read).Shown.Find(one => !names.Contains((read.Key, one.Member))).Member;
        if (fault is not null)
        {
            var message = $"{CallText.Of(read)} is not a valid result for a sorted set: {fault}.";
            seen.Violation(HistoryKinds.WrongOrder, message, read);
        }

        if (phantom is not null)
        {
            var message = $"{CallText.Of(read)} saw {phantom}, which no operation could have added.";
            seen.Violation(HistoryKinds.GarbageRead, message, read);
        }

        return fault is null && phantom is null;
    }

    private Call Normalize(Call call)
    {
        var answered = call.IsOk ? _events.ValueAt(call.End) : OperationValue.Nil;
        if (call is { IsRead: true, IsOk: true } && answered.IsNil && request.NilIsUnknown)
            call = call with { Outcome = OperationType.Info, End = Call.Never };
        return SortedSetCalls.Normalize(call, _events.ValueAt(call.Start), answered);
    }
}

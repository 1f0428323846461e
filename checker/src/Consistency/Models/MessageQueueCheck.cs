using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.MessageQueues;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Histories.Parsing;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Checks that each FIFO message group delivers its messages in order, loses none, and never redelivers a deleted one.
/// </summary>
internal sealed class MessageQueueCheck(CheckRequest request) : IFileHistoryCheck
{
    public const string ModelName = "message-queue";

    private readonly CallTable _calls = new();

    public void Add(Operation operation) => _calls.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) => CallReader.ReadInto(_calls, input, progressed);

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        var seen = new Observations();
        var result = Check(_calls, seen, limits, cancellationToken);
        if (result.Verdict == Verdict.Invalid && !seen.Unknown.IsEmpty)
        {
            var rest = Check(seen.Unknown.Unaffected(_calls), new Observations(), limits, cancellationToken);
            result = seen.Unknown.Complete(rest, _calls.Count);
        }

        return new CheckReport(result, result.Explanation);
    }

    private CheckResult Check(
        CallTable calls, Observations observations, SearchLimits limits, CancellationToken cancellationToken)
    {
        var groups = new MessageGroups(calls, observations).Split();
        var whole = observations.ToResult(ModelName, calls.Count);
        var order = new LinearizabilityChecker(LinearizableModel.MessageGroup(), limits, request.Clock) { StopsAtProof = !request.All }.CheckAndExplain(groups, cancellationToken);
        if (order.Looked["reads"] == 0 && order.Verdict != Verdict.Invalid)
            return whole;
        return whole with
        {
            Verdict = whole.Verdict > order.Verdict ? whole.Verdict : order.Verdict,
            Findings = [.. whole.Findings, .. order.Findings],
            Looked = whole.Looked.SetItem("groups", order.Looked["keys"]),
            Explanation = order.Explanation ?? whole.Explanation,
        };
    }
}

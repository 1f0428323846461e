using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>
/// Corrects the history when two concurrent increments, pops or receives read the same state and returned the same
/// result.
/// </summary>
internal sealed class EqualResults(Corrections corrections)
{
    /// <param name="first">The version that both wrote.</param>
    /// <param name="isAppliedTwice">Whether the other rows of the second request were written too.</param>
    public void Correct(RowVersion first, bool isAppliedTwice)
    {
        var row = first.Row;
        if (RowName.Of(row).Family != RowFamily.ListItem)
        {
            RemoveSecond(first, result =>
                result.Function is FunctionName.Incr or FunctionName.Dequeue && RowValues.IsMadeBy(row, result));
        }
        else if (row.Value is null
            && corrections.Log.CanariesIn(first.Previous?.Row) is [var element]
            && RemoveSecond(first, result =>
                result.Function == FunctionName.Dequeue && result.Value.Text == element) is not null
            && isAppliedTwice
            && SkippedAfter(first) is { } skipped)
        {
            corrections.Remove(skipped);
        }
    }

    /// <summary>
    /// Finds two concurrent operations that returned the same result while <c>first</c> was being written, and removes
    /// the second from the history.
    /// </summary>
    public Attempt? RemoveSecond(RowVersion first, Func<Operation, bool> hasResult)
    {
        var span = corrections.Log.SpanOf(first.Writer);
        var both = corrections.AcknowledgedOn(first.Row).Where(one => span.Overlaps(one) && hasResult(one.Completion))
            .ToList();
        if (both.Skip(1).FirstOrDefault(one => HistorySpan.Of(both[0]).Overlaps(one)) is not { } second)
            return null;
        corrections.Remove(second);
        return second;
    }

    /// <summary>
    /// Finds the push whose element was skipped because two duplicate pops both moved the end of the list.
    /// </summary>
    private Attempt? SkippedAfter(RowVersion popped)
    {
        var (name, push) = (RowName.Of(popped.Row).Name, popped.Previous!.Writer);
        var next = corrections.Replay.GroupOf(push).Requests.Skip(push.Order + 1)
            .SelectMany(request => request.Written)
            .FirstOrDefault(version => version.Row.Value is not null
                && RowName.Of(version.Row) is { IsSlot: true } slot && slot.Name == name);
        return corrections.Log.CanariesIn(next?.Row) is [var canary]
            && next!.Next?.Writer.Written.Exists(version => RowName.Of(version.Row).Family == RowFamily.Claim) != true
            && corrections.Confirm(next.Writer)
                ? corrections.Log.WriterOf(canary)
                : null;
    }
}

using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>
/// Explains a small register violation with unique writes, by finding a value that was never written or two values that
/// must each precede the other.
/// </summary>
/// <param name="whole">All calls on the register.</param>
internal sealed class RegisterReasons(Partition core, Partition whole, CallNames names, OperationValue initial)
{
    /// <summary>Returns the proof steps, or an empty list if no simple explanation applies.</summary>
    public IReadOnlyList<Reason> Find()
    {
        if (Gather() is not { } spans)
            return [];
        if (spans.Find(span => !span.IsWritten) is { } unwritten)
            return [Unwritten(unwritten)];
        for (var one = 0; one < spans.Count; one++)
        {
            for (var other = 0; other < one; other++)
            {
                if (spans[one].CameBefore(spans[other]) && spans[other].CameBefore(spans[one]))
                    return Conflict(spans[other], spans[one]);
            }
        }

        return [];
    }

    /// <summary>
    /// Groups the calls by value. Returns null if a value was written twice or a call is not a plain read or write.
    /// </summary>
    private List<ValueSpan>? Gather()
    {
        var spans = new Dictionary<OperationValue, ValueSpan>();
        for (var call = 0; call < core.Count; call++)
        {
            ref readonly var row = ref core.Calls[call];
            if (row.Function > FunctionCode.Write)
                return null;
            if (!spans.TryGetValue(row.Value, out var span))
                spans.Add(row.Value, span = ValueSpan.Of(row.Value, initial));
            if (!span.TryAdd(row, call))
                return null;
        }

        return [.. spans.Values];
    }

    private Reason Unwritten(ValueSpan span) =>
        new(
            $"When {names.Of(span.FirstToEnd)} completed, no operation that could have written {names.Of(span.Value)} "
                + "had begun.");

    private List<Reason> Conflict(ValueSpan one, ValueSpan other)
    {
        // The value whose write began first is the one that reappeared.
        var (old, young) = StartOfWriter(one) < StartOfWriter(other) ? (one, other) : (other, one);
        var writer = old.Writer == ValueSpan.Beginning ? "no operation wrote it" : $"only {names.Of(old.Writer)} wrote it";
        return
        [
            Order(old, young),
            Order(young, old),
            new Reason($"So {names.Of(old.Value)} would have to reappear after {names.Of(young.Value)}, but {writer}."),
            new Reason(Name(old, young)),
        ];
    }

    /// <summary>Returns a sentence that classifies the anomaly, for example as a lost write or stale read.</summary>
    private string Name(ValueSpan old, ValueSpan young)
    {
        // Some call on the newer value completed: if no read did, the write did.
        if (!WasSeen(young.Value))
            return $"A lost write: {names.Of(young.Writer)} was acknowledged, but no read ever saw it.";
        return core.Calls[old.LastToStart].IsRead
            ? $"A stale read: when {names.Of(old.LastToStart)} began, {names.Of(old.Value)} had already been "
                + "overwritten."
            : "An operation took effect before it was invoked or after it completed.";
    }

    private bool WasSeen(OperationValue value)
    {
        foreach (ref readonly var call in whole.Calls)
        {
            var sees = call.IsRead || (call.Function == FunctionCode.Cas && CasPair.IsPair(call.Value));
            if (sees && call.IsOk && RegisterCalls.Seen(call) == value)
                return true;
        }

        return false;
    }

    private int StartOfWriter(ValueSpan span) => span.Writer == ValueSpan.Beginning ? -1 : core.Calls[span.Writer].Start;

    private Reason Order(ValueSpan before, ValueSpan after)
    {
        var claim = $"{names.Of(before.Value)} came before {names.Of(after.Value)}";
        return before.FirstToEnd == ValueSpan.Beginning
            ? new Reason($"{claim}: it is the register's initial value.")
            : new Reason(
                $"{claim}: {names.Of(before.FirstToEnd)} completed before {names.Of(after.LastToStart)} began.",
                before.FirstToEnd, after.LastToStart);
    }
}

using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Lifetimes;

/// <summary>
/// Asks whether values that were written for a time (<c>write [v milliseconds]</c>) were served no longer than that, no shorter, and not after others had
/// replaced them. When a life began is known as well as its write was short, and the clocks of nodes may differ a little.
/// After a clock fault a value may end at any time, but a read must still see the last one or none.
/// </summary>
/// <param name="clocksUntil">Until when nobody set a clock, in nanoseconds of the run; null where nobody says.</param>
internal sealed class ExpiringValues(long? clocksUntil) : IInvariant
{
    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var clocks = new NodeClocks(table, clocksUntil);
        foreach (var key in table.GroupBy(call => call.Key, StringComparer.Ordinal))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var lives = key.Where(call => IsWrite(call, observations) && call.Outcome != OperationType.Fail).Select(call => new ValueLife(call)).ToList();
            foreach (var read in key.Where(call => call is { IsRead: true, IsOk: true }))
            {
                if (!clocks.Hold(read))
                {
                    clocks.Skip(observations);
                    if (!read.Value.IsNil)
                        JudgeSeen(read, lives, observations, isTimed: false);
                    continue;
                }

                observations.Reads++;
                observations.Count(read.Value.IsNil ? "seen-ended" : "seen-alive");
                if (read.Value.IsNil)
                    JudgeGone(read, lives, observations);
                else
                    JudgeSeen(read, lives, observations, isTimed: true);
            }
        }

        clocks.Doubt(observations);
    }

    private static bool IsWrite(in Call call, Observations observations)
    {
        if (call is { IsRead: false, Function: not FunctionName.Write })
            observations.NotInModel(call, $"{CallText.Of(call)} is neither a read nor a write of [v milliseconds].");
        return !call.IsRead;
    }

    private static void JudgeSeen(in Call read, List<ValueLife> lives, Observations observations, bool isTimed)
    {
        var value = read.Value;
        var end = read.End;
        if (lives.Find(life => life.Value == value && life.Write.Start < end) is not { } seen)
            Report(
                HistoryKinds.GarbageRead, $"{CallText.Of(read)} saw a value that no write could have produced.", read);
        else if (LastBefore(read, lives) is { } last && seen.Write.Precedes(last.Write))
            Report(HistoryKinds.StaleRead,
                $"{CallText.Of(read)} saw the value of {CallText.Of(seen.Write)}, although {CallText.Of(last.Write)} "
                    + "had replaced it.",
                seen.Write, last.Write, read);
        else if (isTimed && seen.IsOverFor(read))
            Report(HistoryKinds.ServedAfterEnd,
                $"{CallText.Of(read)} saw the value of {CallText.Of(seen.Write)} after its TTL of {seen.Milliseconds} "
                    + "ms had expired.",
                seen.Write, read);

        void Report(string kind, string message, params ReadOnlySpan<Call> calls)
        {
            var key = calls[^1].Key;
            if (lives.Count(life => life.Value == value) > 1)
                observations.Doubt(HistoryKinds.WrittenTwice, $"key {key}: {CallText.OfValue(value)} was written more than once.");
            else
                observations.Violation(kind, $"key {key}: {message}", calls);
        }
    }

    /// <summary>Nothing was there: then no life can have been going on all the time that the read took.</summary>
    private static void JudgeGone(in Call read, List<ValueLife> lives, Observations observations)
    {
        if (LastBefore(read, lives) is not { } last)
            return;
        foreach (var life in lives)
        {
            // Whatever was not certainly replaced by the last write may be what was there.
            if (!life.Write.Precedes(last.Write) && !life.IsGoingOnFor(read, last.Write.InvokeTime) && life.Write.InvokeTime <= read.CompleteTime)
                return;
        }

        var message =
            $"key {read.Key}: {CallText.Of(read)} found no value, although {CallText.Of(last.Write)} had written one "
                + $"whose TTL of {last.Milliseconds} ms had not expired.";
        observations.Violation(HistoryKinds.GoneBeforeEnd, message, last.Write, read);
    }

    /// <summary>Of the writes that were over when a read began, the one that began last.</summary>
    private static ValueLife? LastBefore(in Call read, List<ValueLife> lives)
    {
        ValueLife? last = null;
        foreach (var life in lives)
        {
            if (life.Write.Precedes(read) && !(last?.Write.Start > life.Write.Start))
                last = life;
        }

        return last;
    }
}

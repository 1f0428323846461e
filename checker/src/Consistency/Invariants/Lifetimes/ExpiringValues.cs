using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Lifetimes;

/// <summary>
/// Checks that values written with a TTL (<c>write [v milliseconds]</c>) expire neither early nor late, and are not
/// served once overwritten. It allows for write latency and small clock skew. After a clock fault a value may expire at
/// any time, but stale reads are still violations.
/// </summary>
/// <param name="clocksUntil">The time of the first clock fault, in nanoseconds of the run; null if unknown.</param>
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
                if (!clocks.AreReliableFor(read))
                {
                    clocks.Skip(observations);
                    if (!read.Value.IsNil)
                        CheckPresent(read, lives, observations, isTimed: false);
                    continue;
                }

                observations.Reads++;
                observations.Count(read.Value.IsNil ? "seen-ended" : "seen-alive");
                if (read.Value.IsNil)
                    CheckAbsent(read, lives, observations);
                else
                    CheckPresent(read, lives, observations, isTimed: true);
            }
        }

        clocks.ReportInconclusive(observations);
    }

    private static bool IsWrite(in Call call, Observations observations)
    {
        if (call is { IsRead: false, Function: not FunctionName.Write })
            observations.NotInModel(call, $"{CallText.Of(call)} is neither a read nor a write of [v milliseconds].");
        return !call.IsRead;
    }

    private static void CheckPresent(in Call read, List<ValueLife> lives, Observations observations, bool isTimed)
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
        else if (isTimed && seen.IsExpiredFor(read))
            Report(HistoryKinds.ServedAfterEnd,
                $"{CallText.Of(read)} saw the value of {CallText.Of(seen.Write)} after its TTL of {seen.Milliseconds} "
                    + "ms had expired.",
                seen.Write, read);

        void Report(string kind, string message, params ReadOnlySpan<Call> calls)
        {
            var key = calls[^1].Key;
            if (lives.Count(life => life.Value == value) > 1)
                observations.Inconclusive(HistoryKinds.WrittenTwice, $"key {key}: {CallText.OfValue(value)} was written more than once.");
            else
                observations.Violation(kind, $"key {key}: {message}", calls);
        }
    }

    /// <summary>
    /// Checks a read that found no value: some write that could be the latest must have been able to expire.
    /// </summary>
    private static void CheckAbsent(in Call read, List<ValueLife> lives, Observations observations)
    {
        if (LastBefore(read, lives) is not { } last)
            return;
        foreach (var life in lives)
        {
            // Any write not definitely overwritten may be the current one.
            if (!life.Write.Precedes(last.Write) && !life.IsLiveFor(read, last.Write.InvokeTime) && life.Write.InvokeTime <= read.CompleteTime)
                return;
        }

        var message =
            $"key {read.Key}: {CallText.Of(read)} found no value, although {CallText.Of(last.Write)} had written one "
                + $"whose TTL of {last.Milliseconds} ms had not expired.";
        observations.Violation(HistoryKinds.GoneBeforeEnd, message, last.Write, read);
    }

    /// <summary>Returns the last-invoked write among those that completed before the read began, or null.</summary>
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

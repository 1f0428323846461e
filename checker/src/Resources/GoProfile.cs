using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Causes.GoRuntime;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>A goroutine or heap profile in the text that <c>net/http/pprof</c> serves for <c>debug=1</c>.</summary>
internal sealed class GoProfile(string text)
{
    private const int MaxStacks = 12;
    private const int MaxFrames = 8;

    /// <summary>The number of goroutines, or the bytes of the heap; null if the text is no profile.</summary>
    public long? Total => NumberAfter("goroutine profile: total ") ?? NumberAfter("# HeapAlloc = ");

    /// <summary>
    /// Returns the largest stacks and, separately, the bytes in Pebble's caches, which without cgo are on the Go heap
    /// and fill slowly.
    /// </summary>
    public (ImmutableArray<ProfileStack> Stacks, long CacheBytes) ReadStacks()
    {
        var all = ReadRecords().Where(record => record.Stack.Site is not null)
            .ToLookup(record => IsCache(record.Stack));
        var stacks =
            from record in all[false]
            let frames = Shorten(record.Stack)
            group new ProfileStack(record.Amount, record.Stack.SiteName!, frames) by string.Concat(frames) into same
            select same.First() with { Amount = same.Sum(stack => stack.Amount) };
        return (
            [.. stacks.OrderByDescending(stack => stack.Amount).Take(MaxStacks)],
            all[true].Sum(record => record.Amount));
    }

    /// <summary>Trims a stack to the frames around the innermost call in the node's own code.</summary>
    private static ImmutableArray<string> Shorten(GoStack stack) =>
    [
        .. stack.Frames.Skip(stack.Frames.IndexOf(stack.Site!) - (MaxFrames / 2)).Take(MaxFrames)
            .Select(frame => frame.ToString()),
    ];

    private static bool IsCache(GoStack stack) => stack.Frames[0].Function is var function
        && function.Contains("cockroachdb/pebble", StringComparison.Ordinal)
        && (function.Contains("/internal/manual.", StringComparison.Ordinal)
            || function.Contains("/internal/cache.", StringComparison.Ordinal));

    private List<(long Amount, GoStack Stack)> ReadRecords()
    {
        // The header gives twice the sampling rate.
        var rate = NumberAfter("@ heap/") / 2.0;
        var records = new List<(long, GoStack)>();
        GoStack? stack = null;
        foreach (var line in text.Split('\n'))
        {
            if (!line.StartsWith('#'))
            {
                var amount = ParseAmount(line, rate);
                stack = amount > 0 ? new GoStack("") : null;
                if (stack is not null)
                    records.Add((amount, stack));
            }
            else if (stack is not null
                && line.Split('\t', StringSplitOptions.RemoveEmptyEntries) is [_, _, var call, var source]
                && new GoFrame(call.Split("+0x")[0], Path.GetFileName(source)) is { IsRuntime: false } frame)
            {
                stack.Frames.Add(frame);
            }
        }

        return records;
    }

    /// <summary>Parses a record's goroutine count, or its heap bytes corrected for the sampling probability.</summary>
    private static long ParseAmount(string line, double? rate)
    {
        if (line.Split(' ', 3) is not [var first, var second, _] || ParseNumber(first) is not (> 0 and var count))
            return 0;
        if (rate is not { } mean)
            return count;
        return ParseNumber(second) is > 0 and var bytes ? (long)(bytes / (1 - Math.Exp(-bytes / mean / count))) : 0;
    }

    private long? NumberAfter(string label) => text.IndexOf(label, StringComparison.Ordinal) is >= 0 and var start
        ? ParseNumber(text.AsSpan(start + label.Length))
        : null;

    private static long? ParseNumber(ReadOnlySpan<char> start)
    {
        var end = start.IndexOfAnyExceptInRange('0', '9');
        var digits = end < 0 ? start : start[..end];
        return long.TryParse(digits, CultureInfo.InvariantCulture, out var number) ? number : null;
    }
}

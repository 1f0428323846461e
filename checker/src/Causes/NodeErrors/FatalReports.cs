using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>Finds crashes, recovered panics and halts in what a node printed.</summary>
internal static partial class FatalReports
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;
    private const int MaxFrames = 3;

    /// <summary>A panic with fewer words, like every runtime error, could come from anywhere.</summary>
    private const int TellingWords = 4;

    public static IEnumerable<NodeError> Parse(IEnumerable<string> lines)
    {
        var (crash, start, number) = (new List<string>(), 0, -1);
        foreach (var line in lines)
        {
            number++;
            var isHead = CrashHead().IsMatch(line) || RecoveredHead().IsMatch(line);
            if (crash.Count > 0 && (ErrorSignature.HasTimeStamp(line) || (isHead && IsComplete(crash))))
            {
                yield return ParseCrash(crash) with { Line = start };
                crash.Clear();
            }

            if (crash.Count > 0 || isHead)
            {
                start = crash.Count == 0 ? number : start;
                crash.Add(line);
            }
            else if (Halt().IsMatch(line))
            {
                // A logged Go error brings its stack along, after an escaped line end.
                yield return NodeError.Of(line) with { Text = line.Split("\\n", 2)[0], Line = number };
            }
        }

        if (crash.Count > 0)
            yield return ParseCrash(crash) with { Line = start };
    }

    /// <summary>Whether a line names a source position in a stack trace of Go or .NET.</summary>
    public static bool IsStackLine(string line) => StackLine().IsMatch(line);

    /// <summary>Until its stack begins, a crash may have several heads, as when a deferred function panics.</summary>
    private static bool IsComplete(List<string> report) => report.Exists(IsStackLine) || !CrashHead().IsMatch(report[0]);

    private static NodeError ParseCrash(List<string> lines)
    {
        if (CrashHead().Match(lines[0]) is not { Success: true } head)
            return ParseRecovered(lines);
        var frames = OwnFrames(lines).Take(MaxFrames).ToList();
        var message = lines[0][head.Length..];
        var words = Summarize(message);
        var needsPlace = !head.Value.Contains("panic", StringComparison.Ordinal)
            || message.StartsWith("runtime error", StringComparison.Ordinal)
            || words.Split(' ').Length < TellingWords;
        var place = needsPlace ? FormatPlace(frames) : "";
        return new NodeError(lines[0], $"{head.Groups["kind"].Value.ToLowerInvariant()}: {words}".TrimEnd(' ', ':') + place)
        {
            IsCrash = true,
            Frames = [.. frames.Select(FormatFrame)],
            LastLine = lines.FindLast(line => !string.IsNullOrWhiteSpace(line))!,
        };
    }

    private static NodeError ParseRecovered(List<string> lines)
    {
        var head = RecoveredHead().Match(lines[0]);
        var parts = lines[0].Split(" stack=\"", 2);
        List<string> stack = parts is [_, var quoted]
            ? [.. quoted.Replace("\\t", "\t", StringComparison.Ordinal).Split("\\n")]
            : [.. lines.TakeWhile(line => !line.StartsWith("SIGQUIT", StringComparison.Ordinal))];

        // The frames above the call of panic belong to the function that recovered.
        var call = stack.FindIndex(line => line.StartsWith("panic(", StringComparison.Ordinal));
        var frames = OwnFrames(stack[Math.Max(0, call)..]).Take(MaxFrames).ToList();
        var words = Summarize(head.Groups["message"].Value);
        var signature = frames.Count > 0
            ? words + FormatPlace(frames)
            : Signatures.Join(ErrorSignature.Of(head.Groups["context"].Value), words);
        return new NodeError(parts[0], signature.Trim()) { IsRecovered = true, Frames = [.. frames.Select(FormatFrame)] };
    }

    private static string Summarize(string message) => RuntimeError().Match(message) is { Success: true } error
        ? error.Groups["what"].Value.Trim()
        : ErrorSignature.Of(message.Replace("runtime error: ", "", StringComparison.Ordinal));

    private static string FormatPlace(List<(string Function, string? Source)> frames) =>
        frames.Count > 0 ? $" in {Closure().Replace(frames[0].Function, "")}" : "";

    private static string FormatFrame((string Function, string? Source) frame) =>
        frame.Source is null ? frame.Function : $"{frame.Function} ({frame.Source})";

    /// <summary>Only the first goroutine crashed. After a fatal error, Go prints all the others too.</summary>
    private static IEnumerable<(string Function, string? Source)> OwnFrames(List<string> lines)
    {
        var second = lines.FindIndex(lines.FindIndex(Goroutine().IsMatch) + 1, Goroutine().IsMatch);
        for (var i = 1; i < (second < 0 ? lines.Count : second); i++)
        {
            if (OwnFunction().Match(lines[i]) is not { Success: true } function)
                continue;
            var source = GoSource().Match(lines.ElementAtOrDefault(i + 1) ?? "");
            yield return (function.Groups["name"].Value, source.Success ? source.Groups["source"].Value : null);
        }
    }

    [GeneratedRegex(@"^([a-z]*[\d/]{10} [\d:.]+ )?((?<kind>panic|fatal error|SIG(SEGV|BUS|ABRT|ILL|FPE)): |WARNING: (?<kind>DATA RACE)|(?<kind>Unhandled exception)\.? ?)", Options, Timeout)]
    private static partial Regex CrashHead();

    /// <summary>What net/http logs for a handler's panic, or a line of slog with the attribute <c>panic</c>.</summary>
    [GeneratedRegex(
        @"^[\d/]{10} [\d:.]+ (([A-Z]+ )?http2?: panic serving \S+: (?<message>.*)"
            + @"|(WARN|ERROR) (?<context>[^=]*?)( [\w.]+=(""(\\.|[^""\\])*""|[^\s""]*))*? panic=(?!false\b|<nil>)"
            + @"(""(?<message>(\\.|[^""\\])+)""|(?<message>[^\s""]+)))",
        Options,
        Timeout)]
    private static partial Regex RecoveredHead();

    /// <summary>Goroutine 0 is the scheduler's stack, on which a signal may arrive.</summary>
    [GeneratedRegex(@"^goroutine [1-9]\d* .*:$", Options, Timeout)]
    private static partial Regex Goroutine();

    [GeneratedRegex(@"(?<![./])\bhalt(s|ing)?\b|shutting down due to error", Options, Timeout)]
    private static partial Regex Halt();

    [GeneratedRegex(@"^\s+(\S+\.(go|s):\d+|at \S+\()", Options, Timeout)]
    private static partial Regex StackLine();

    /// <summary>The fixed words of a runtime error, which end where its values begin.</summary>
    [GeneratedRegex(@"^runtime error: (invalid memory address or )?(?<what>[A-Za-z :]+)", Options, Timeout)]
    private static partial Regex RuntimeError();

    [GeneratedRegex(@"^\s*(\S*elastickv/(?<name>\S+)|(?<name>main\.\S+)|at Elastickv\.(?<name>[^\s(]+))\((?!\*)", Options, Timeout)]
    private static partial Regex OwnFunction();

    [GeneratedRegex(@"^\s+(\S*elastickv/)?(?<source>\S+\.go:\d+)", Options, Timeout)]
    private static partial Regex GoSource();

    [GeneratedRegex(@"(\.func\d+|\.\d+|\[\.\.\.\])+$", Options, Timeout)]
    private static partial Regex Closure();
}

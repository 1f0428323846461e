using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>Finds crashes and halts in what a node printed.</summary>
internal static partial class FatalReports
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;
    private const int MaxFrames = 3;

    /// <summary>
    /// The minimum number of words for a panic message to identify a bug. Shorter messages and runtime errors get the
    /// function name in their signature.
    /// </summary>
    private const int MinDistinctiveWords = 4;

    public static IEnumerable<NodeError> Parse(IEnumerable<string> lines)
    {
        var (crash, start, number) = (new List<string>(), 0, -1);
        foreach (var line in lines)
        {
            number++;
            var isHead = IsCrashHead(line);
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
            else if (LogLines.Halt.IsMatch(line))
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

    public static bool IsCrashHead(string line) => CrashHead().IsMatch(line);

    /// <summary>Parses a crash report and returns the innermost stack frames that are in the node's own code.</summary>
    public static List<(string Function, string? Source)> ReadFrames(List<string> lines) =>
        [.. OwnFrames(lines).Take(MaxFrames)];

    /// <summary>
    /// Checks whether a crash report has reached its stack. Until then it may have several header lines, as when a
    /// deferred function panics.
    /// </summary>
    private static bool IsComplete(List<string> report) => report.Exists(IsStackLine);

    private static NodeError ParseCrash(List<string> lines)
    {
        var head = CrashHead().Match(lines[0]);
        var frames = ReadFrames(lines);
        var message = lines[0][head.Length..];
        var words = Summarize(message);
        var needsPlace = !head.Value.Contains("panic", StringComparison.Ordinal)
            || message.StartsWith("runtime error", StringComparison.Ordinal)
            || words.Split(' ').Length < MinDistinctiveWords;
        var place = needsPlace ? FormatPlace(frames) : "";
        return new NodeError(lines[0], $"{head.Groups["kind"].Value.ToLowerInvariant()}: {words}".TrimEnd(' ', ':') + place)
        {
            IsCrash = true,
            Frames = [.. frames.Select(FormatFrame)],
            Handlers =
                [.. OwnFrames(lines).SelectMany(frame => Handler().Matches(frame.Function), (_, name) => name.Value)],
            LastLine = lines.FindLast(line => !string.IsNullOrWhiteSpace(line))!,
        };
    }

    public static string Summarize(string message) => RuntimeError().Match(message) is { Success: true } error
        ? error.Groups["what"].Value.Trim()
        : ErrorSignature.Of(message.Replace("runtime error: ", "", StringComparison.Ordinal));

    public static string FormatPlace(List<(string Function, string? Source)> frames) =>
        frames.Count > 0 ? $" in {Closure().Replace(frames[0].Function, "")}" : "";

    public static string FormatFrame((string Function, string? Source) frame) =>
        frame.Source is null ? frame.Function : $"{frame.Function} ({frame.Source})";

    /// <summary>
    /// Returns the frames in the node's own code from the first goroutine, which is the one that crashed. After a fatal
    /// error, Go prints the others too.
    /// </summary>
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

    /// <summary>
    /// Matches a goroutine header, except that of goroutine 0, the scheduler's stack, on which a signal may arrive.
    /// </summary>
    [GeneratedRegex(@"^goroutine [1-9]\d* .*:$", Options, Timeout)]
    private static partial Regex Goroutine();

    [GeneratedRegex(@"^\s+(\S+\.(go|s):\d+|at \S+\()", Options, Timeout)]
    private static partial Regex StackLine();

    /// <summary>The fixed words of a runtime error, which end where its values begin.</summary>
    [GeneratedRegex(@"^runtime error: (invalid memory address or )?(?<what>[A-Za-z :]+)", Options, Timeout)]
    private static partial Regex RuntimeError();

    [GeneratedRegex(@"^\s*(\S*elastickv/(?<name>\S+)|(?<name>main\.\S+)|at Elastickv\.(?<name>[^\s(]+))\((?!\*)"
        + @"|^(\S*elastickv/(?<name>\S+)|(?<name>main\.\S+))$", Options, Timeout)]
    private static partial Regex OwnFunction();

    [GeneratedRegex(@"^\s+(\S*elastickv/)?(?<source>\S+\.go:\d+)", Options, Timeout)]
    private static partial Regex GoSource();

    [GeneratedRegex(@"(\.func\d+|\.\d+|\[\.\.\.\])+$", Options, Timeout)]
    private static partial Regex Closure();

    [GeneratedRegex(@"(?<=^adapter\.\(\*\w+Server\)\.)\w+", Options, Timeout)]
    private static partial Regex Handler();
}

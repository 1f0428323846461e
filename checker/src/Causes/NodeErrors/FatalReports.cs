using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>Finds crashes and halts in what a node printed.</summary>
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
            var isHead = CrashHead().IsMatch(line);
            if (crash.Count > 0 && (ErrorSignature.HasTimeStamp(line) || (isHead && crash.Exists(IsStackLine))))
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

    private static NodeError ParseCrash(List<string> lines)
    {
        var head = CrashHead().Match(lines[0]);
        var frames = OwnFrames(lines).Take(MaxFrames).ToList();
        var message = lines[0][head.Length..];
        var words = ErrorSignature.Of(message.Replace("runtime error: ", "", StringComparison.Ordinal));
        var needsPlace = !head.Value.Contains("panic", StringComparison.Ordinal)
            || message.StartsWith("runtime error", StringComparison.Ordinal)
            || words.Split(' ').Length < TellingWords;
        var place = needsPlace && frames.Count > 0 ? $" in {Closure().Replace(frames[0].Function, "")}" : "";
        var runtimeError = RuntimeError().Match(message);
        words = runtimeError.Success ? runtimeError.Groups["what"].Value.Trim() : words;
        return new NodeError(lines[0], $"{head.Groups["kind"].Value.ToLowerInvariant()}: {words}".TrimEnd(' ', ':') + place)
        {
            IsCrash = true,
            Frames = [.. frames.Select(frame => frame.Source is null ? frame.Function : $"{frame.Function} ({frame.Source})")],
            LastLine = lines.FindLast(line => !string.IsNullOrWhiteSpace(line))!,
        };
    }

    private static IEnumerable<(string Function, string? Source)> OwnFrames(List<string> lines)
    {
        for (var i = 1; i < lines.Count; i++)
        {
            if (OwnFunction().Match(lines[i]) is not { Success: true } function)
                continue;
            var source = GoSource().Match(lines.ElementAtOrDefault(i + 1) ?? "");
            yield return (function.Groups["name"].Value, source.Success ? source.Groups["source"].Value : null);
        }
    }

    [GeneratedRegex(@"^([a-z]*[\d/]{10} [\d:.]+ )?((?<kind>panic|fatal error): |WARNING: (?<kind>DATA RACE)|(?<kind>Unhandled exception)\.? ?)", Options, Timeout)]
    private static partial Regex CrashHead();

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

using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>
/// Finds the panics that a node logged and survived. A log entry in any format counts if it has a stack that passes
/// through <c>panic</c>, an attribute named <c>panic</c>, or text that <see cref="PanicText"/> recognizes.
/// </summary>
internal static partial class RecoveredPanics
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const RegexOptions AnyCase = Options | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;
    private const int Timeout = 60_000;

    public static IEnumerable<NodeError> Parse(IEnumerable<string> lines) =>
        Split(lines).Select(entry => Read(entry.Lines, entry.Start)).OfType<NodeError>();

    /// <summary>Splits a log into entries, each a line and any stack trace below it. Omits crashes.</summary>
    private static IEnumerable<(int Start, List<string> Lines)> Split(IEnumerable<string> lines)
    {
        var (entry, start, isCrash, awaitsStack) = (new List<string>(), 0, false, false);
        foreach (var (number, line) in lines.Index())
        {
            // Other goroutines may still log between the message of a crash and its stack.
            if (FatalReports.IsCrashHead(line))
                (isCrash, awaitsStack) = (true, line.StartsWith("panic", StringComparison.Ordinal));
            else if (awaitsStack && FatalReports.IsStackLine(line))
                (isCrash, awaitsStack) = (true, false);
            else if (isCrash && LoggerLine().IsMatch(line))
                isCrash = false;
            var isStack = StackPart().IsMatch(line) && !PanicText.IsIn(line);
            if (entry.Count > 0 && (isCrash || !isStack))
            {
                yield return (start, entry);
                entry = [];
            }

            if (isCrash || (awaitsStack && isStack))
                continue;
            start = entry.Count == 0 ? number : start;
            entry.Add(line);
        }

        if (entry.Count > 0)
            yield return (start, entry);
    }

    private static NodeError? Read(List<string> lines, int start)
    {
        if (!lines.Exists(line => line.Contains("panic", StringComparison.OrdinalIgnoreCase))
            && PanicText.FindRuntimeError(lines[0]) is null)
            return null;
        var record = LogRecord.Parse(lines[0]);
        List<string> stack =
        [
            .. lines,
            .. record.Attributes.Select(one => one.Value.Split('\n')).Where(text => text.Length > 1)
                .SelectMany(text => text),
        ];
        var call = stack.FindIndex(PanicFrame().IsMatch);
        var value = FindValue(record, lines[0], stack.Exists(FatalReports.IsStackLine));
        if (value is null && call < 0)
            return null;

        // The frames above the call of panic belong to the function that recovered.
        var frames = FatalReports.ReadFrames(call < 0 ? stack : [.. stack.Skip(call).TakeWhile(one => one.Length > 0)]);
        var words = FatalReports.Summarize(value ?? record.Message);
        var isInMessage = value is null || record.Message.Contains(value, StringComparison.Ordinal);
        var signature = frames.Count > 0
            ? words + FatalReports.FormatPlace(frames)
            : Signatures.Join(isInMessage ? null : ErrorSignature.Of(record.Message), words);
        return new NodeError(lines[0].Split([" stack=\"", "\\n"], 2, StringSplitOptions.None)[0], signature.Trim())
        {
            IsRecovered = true,
            Frames = [.. frames.Select(FatalReports.FormatFrame)],
            Line = start,
        };
    }

    private static string? FindValue(LogRecord record, string line, bool hasStack)
    {
        if (HandlerPanic().Match(line) is { Success: true } handler)
            return handler.Groups["value"].Value;

        // A key is the user's text.
        var attributes = record.Attributes.FindAll(one => !one.Name.EndsWith("key", StringComparison.Ordinal));
        string?[] candidates =
        [
            .. attributes.Where(one => PanicName().IsMatch(one.Name) && !Unset().IsMatch(one.Value))
                .Select(one => one.Value),
            .. attributes.Select(one => PanicText.FindRuntimeError(one.Value)),
            PanicText.Find(record.Message),
            .. attributes.Select(one => PanicText.FindInValue(one.Name, one.Value, hasStack)),
        ];
        return Array.Find(candidates, value => value is not null);
    }

    [GeneratedRegex(@"^([a-z]*\d{4}[/-]\d\d[/-]\d\d|\{|time=)", Options, Timeout)]
    private static partial Regex LoggerLine();

    [GeneratedRegex(@"^($|\s|goroutine \d|created by |[\w./-]+(\[\.\.\.\])?(\(|$))", Options, Timeout)]
    private static partial Regex StackPart();

    [GeneratedRegex(@"^[\s|]*(panic\(|runtime\.gopanic\b)", Options, Timeout)]
    private static partial Regex PanicFrame();

    [GeneratedRegex(@"^[\d/]{10} [\d:.]+ ([A-Z]+ )?http2?: panic serving \S+: (?<value>.*)", Options, Timeout)]
    private static partial Regex HandlerPanic();

    [GeneratedRegex(@"(^|\.)panic([_.-]?(value|reason|message|msg|error|err))?$", AnyCase, Timeout)]
    private static partial Regex PanicName();

    [GeneratedRegex("^(false|null|<nil>|nil|none|0)?$", Options, Timeout)]
    private static partial Regex Unset();
}

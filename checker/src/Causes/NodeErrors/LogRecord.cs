using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>A log line as plain text, <c>name=value</c> pairs or JSON. Nested attributes are flattened.</summary>
/// <param name="Message">Without time, level and attributes.</param>
/// <param name="Attributes">Their values are unquoted.</param>
internal sealed partial record LogRecord(string Message, List<(string Name, string Value)> Attributes)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;

    /// <summary>Parses a log line, which may be truncated or have JSON after plain text.</summary>
    public static LogRecord Parse(string line)
    {
        var pairs = Pair().Matches(line);
        List<(string Name, string Value)> attributes =
            [.. pairs.Select(pair => (pair.Groups["name"].Value, Unescape(pair.Groups["value"].Value)))];
        var message = attributes.Where(one => one.Name is "msg" or "message").Select(one => one.Value).FirstOrDefault();
        return new LogRecord(message ?? Prefix().Replace(Pair().Replace(line, ""), "").Trim(), attributes);
    }

    private static string Unescape(string text) => text
        .Replace("\\n", "\n", StringComparison.Ordinal)
        .Replace("\\t", "\t", StringComparison.Ordinal)
        .Replace("\\\"", "\"", StringComparison.Ordinal);

    [GeneratedRegex(
        @"(?<!\S)(?<name>[\w.-]+)=(""(?<value>(\\.|[^""\\])*)""?|(?<value>\S*))"
            + @"|""(?<name>[\w.-]+)"": ?(""(?<value>(\\.|[^""\\])*)""?|(?<value>[{\[]|[^,}]*))",
        Options,
        Timeout)]
    private static partial Regex Pair();

    [GeneratedRegex(@"^([a-z]*[\d/]{10} [\d:.]+ )?((DEBUG|INFO|WARN|ERROR):? )?", Options, Timeout)]
    private static partial Regex Prefix();
}

using System.CommandLine.Parsing;
using System.Globalization;
using System.Numerics;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>Reads a time such as <c>90s</c>, <c>30m</c> or <c>1h30m</c>.</summary>
internal static partial class Duration
{
    /// <summary>The name in help of a value that <see cref="ParseSeconds"/> reads.</summary>
    public const string HelpName = "seconds";

    public static TimeSpan? TryParse(string text)
    {
        var match = Form().Match(text);
        return match.Success && text.Length > 0 ? new TimeSpan(Part("h"), Part("m"), Part("s")) : null;

        int Part(string unit) =>
            match.Groups[unit] is { Success: true } part ? int.Parse(part.Value, CultureInfo.InvariantCulture) : 0;
    }

    /// <summary>The parser of an option that takes a number of seconds, or a time with units.</summary>
    public static T ParseSeconds<T>(ArgumentResult given)
        where T : struct, INumber<T>
    {
        var text = given.Tokens[^1].Value;
        if (TryParse(text) is { } time)
            return T.CreateSaturating(time.TotalSeconds);
        if (!T.TryParse(text, CultureInfo.InvariantCulture, out var seconds))
            given.AddError($"{text} is not a time.");
        return seconds;
    }

    [GeneratedRegex(
        "^((?<h>[0-9]{1,4})h)?((?<m>[0-9]{1,5})m)?((?<s>[0-9]{1,6})s)?$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Form();
}

using System.Globalization;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>Reads a time such as <c>90s</c>, <c>30m</c> or <c>1h30m</c>.</summary>
internal static partial class Duration
{
    public static TimeSpan? TryParse(string text)
    {
        var match = Form().Match(text);
        return match.Success && text.Length > 0 ? new TimeSpan(Part("h"), Part("m"), Part("s")) : null;

        int Part(string unit) =>
            match.Groups[unit] is { Success: true } part ? int.Parse(part.Value, CultureInfo.InvariantCulture) : 0;
    }

    [GeneratedRegex(
        "^((?<h>[0-9]{1,4})h)?((?<m>[0-9]{1,5})m)?((?<s>[0-9]{1,6})s)?$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Form();
}

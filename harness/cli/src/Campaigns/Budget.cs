using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Reads how much time something may take: <c>90s</c>, <c>30m</c>, <c>1h30m</c>.</summary>
internal static partial class Budget
{
    private static readonly TimeSpan Longest = TimeSpan.FromDays(7);

    /// <exception cref="BadInputException">It is no such time.</exception>
    public static TimeSpan Parse(string text, string option = "--budget")
    {
        var match = Form().Match(text);
        var time = TimeSpan.FromHours(Part("h")) + TimeSpan.FromMinutes(Part("m")) + TimeSpan.FromSeconds(Part("s"));
        return match.Success && time > TimeSpan.Zero && time <= Longest
            ? time
            : throw new BadInputException($"{option} {text} is not a duration from 1s to {Longest.TotalHours:0}h: write, for example, 90s, 30m or 1h30m.");

        int Part(string unit) => match.Groups[unit] is { Success: true, Value: var value } ? int.Parse(value, CultureInfo.InvariantCulture) : 0;
    }

    [GeneratedRegex("^((?<h>[0-9]{1,4})h)?((?<m>[0-9]{1,5})m)?((?<s>[0-9]{1,6})s)?$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Form();
}

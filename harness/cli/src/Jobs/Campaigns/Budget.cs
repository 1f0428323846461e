using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Parses a time budget such as <c>90s</c>, <c>30m</c> or <c>1h30m</c>.</summary>
internal static class Budget
{
    private static readonly TimeSpan Longest = TimeSpan.FromDays(7);

    /// <exception cref="BadInputException">The duration is malformed or out of range.</exception>
    public static TimeSpan Parse(string text, string option = "--budget") =>
        Duration.TryParse(text) is { } time && time > TimeSpan.Zero && time <= Longest
            ? time
            : throw new BadInputException($"{option} {text} is not a duration from 1s to {Longest.TotalHours:0}h: write, for example, 90s, 30m or 1h30m.");
}

using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Reads how much time something may take: <c>90s</c>, <c>30m</c>, <c>1h30m</c>.</summary>
internal static class Budget
{
    private static readonly TimeSpan Longest = TimeSpan.FromDays(7);

    /// <exception cref="BadInputException">It is no such time.</exception>
    public static TimeSpan Parse(string text, string option = "--budget") =>
        Duration.TryParse(text) is { } time && time > TimeSpan.Zero && time <= Longest
            ? time
            : throw new BadInputException($"{option} {text} is not a duration from 1s to {Longest.TotalHours:0}h: write, for example, 90s, 30m or 1h30m.");
}

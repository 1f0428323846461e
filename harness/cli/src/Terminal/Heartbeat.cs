using System.Globalization;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>Prints periodic "still running" lines during otherwise silent work.</summary>
internal static class Heartbeat
{
    /// <summary>Prints a line at each interval, until the result is disposed.</summary>
    /// <param name="output">It is written to from another thread.</param>
    public static ITimer Start(string activity, TextWriter output, int seconds = 10) => Start(
        elapsed => string.Create(CultureInfo.InvariantCulture, $"still {activity} ({elapsed.TotalSeconds:0} s)"),
        output,
        seconds);

    /// <param name="describe">Words the progress, given the time since the start.</param>
    public static ITimer Start(Func<TimeSpan, string> describe, TextWriter output, int seconds)
    {
        var (clock, interval) = (TimeProvider.System, TimeSpan.FromSeconds(seconds));
        var start = clock.GetTimestamp();
        return clock.CreateTimer(_ => Print(), state: null, interval, interval);

        void Print()
        {
            try
            {
                output.WriteLine(ErrorLine.Of($"  {describe(clock.GetElapsedTime(start))}"));
            }
            catch (IOException)
            {
                // A closed terminal must not end the work.
            }
        }
    }
}

using System.Globalization;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>The one line that says how far a command's work has got, and how long the rest will take.</summary>
internal static class QueueProgress
{
    private const int Seconds = 30;

    /// <summary>Prints the line from time to time, until the result is disposed.</summary>
    /// <param name="expected">The time that was announced for all of the work.</param>
    public static ITimer Start(WorkProgress progress, TimeSpan expected, WorkQueue queue) => Heartbeat.Start(
        elapsed => Format(progress.Measure(), expected, elapsed, queue.TimeLeft), Console.Error, Seconds);

    public static string Format(WorkShare share, TimeSpan expected, TimeSpan elapsed, TimeSpan untilDeadline)
    {
        var left = share.EstimateLeft(expected, elapsed);
        var time = left < untilDeadline ? $"about {Format(left)} left" : $"{Format(untilDeadline)} to the deadline";
        return share.Text is "" ? time : $"{time}: {share.Text}";
    }

    private static string Format(TimeSpan time) => time < TimeSpan.FromSeconds(90)
        ? string.Create(CultureInfo.InvariantCulture, $"{Math.Max(10, 10 * Math.Round(time.TotalSeconds / 10))} s")
        : string.Create(CultureInfo.InvariantCulture, $"{time.TotalMinutes:0} min");
}

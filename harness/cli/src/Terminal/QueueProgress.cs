using System.Globalization;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>The one line that says how far a command's work has got, and how long the rest will take.</summary>
/// <param name="expected">The time that was announced for all of the work.</param>
internal sealed class QueueProgress(TimeSpan expected)
{
    private const int Seconds = 30;

    /// <summary>Only the latest pace counts, since the quick parts of the work end first.</summary>
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(2);

    private readonly List<(TimeSpan At, double Done)> _earlier = [default];

    /// <summary>Prints the line from time to time, until the result is disposed.</summary>
    public static ITimer Start(WorkProgress progress, TimeSpan expected, WorkQueue queue)
    {
        var line = new QueueProgress(expected);
        return Heartbeat.Start(
            elapsed => line.Format(progress.Measure(), elapsed, queue.TimeLeft), Console.Error, Seconds);
    }

    public string Format(WorkShare share, TimeSpan elapsed, TimeSpan untilDeadline)
    {
        var since = _earlier.FindLast(one => elapsed - one.At >= Window);
        _earlier.Add((elapsed, share.Done));
        var left = share.EstimateLeft(expected, elapsed - since.At, since.Done);
        var time = left < untilDeadline ? $"about {Format(left)} left" : $"{Format(untilDeadline)} to the deadline";
        return share.Text is "" ? time : $"{time}: {share.Text}";
    }

    private static string Format(TimeSpan time) => time < TimeSpan.FromSeconds(90)
        ? string.Create(CultureInfo.InvariantCulture, $"{Math.Max(10, 10 * Math.Round(time.TotalSeconds / 10))} s")
        : string.Create(CultureInfo.InvariantCulture, $"{time.TotalMinutes:0} min");
}

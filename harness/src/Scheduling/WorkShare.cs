using System.Globalization;

namespace Elastickv.Jepsen.Harness.Scheduling;

/// <summary>How far some work has got.</summary>
/// <param name="Done">The finished share, from 0 to 1.</param>
/// <param name="Text">A few words, such as "3 of 13 runs"; empty unless the work is under way.</param>
internal sealed record WorkShare(double Done, string Text)
{
    /// <summary>The announced pace counts as much as this time of measured work.</summary>
    private static readonly TimeSpan Prior = TimeSpan.FromSeconds(10);

    public static WorkShare Of(int done, int total, string unit) => new(
        total == 0 ? 0 : done / (double)total,
        string.Create(CultureInfo.InvariantCulture, $"{done} of {total} {unit}"));

    /// <summary>Estimates the time left from the measured pace, which soon outweighs the announced one.</summary>
    /// <param name="before">The share that was done before this time began.</param>
    public TimeSpan EstimateLeft(TimeSpan announced, TimeSpan elapsed, double before = 0) => announced == TimeSpan.Zero
        ? announced
        : (1 - Done) * (elapsed + Prior) / (Math.Max(0, Done - before) + (Prior / announced));
}

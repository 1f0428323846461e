using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>
/// The election times that runs have measured on one build. A measurement takes up to two election timeouts, which
/// later runs with the same settings can save.
/// </summary>
internal sealed class ElectionTimes
{
    /// <summary>
    /// The number of measurements required, since one may be skewed by load or the randomized timeout.
    /// </summary>
    private const int Samples = 3;

    private readonly Lock _lock = new();
    private readonly List<(string Settings, TimeSpan Time)> _measured = [];

    /// <summary>
    /// Returns the median election time for these settings, or null if there are too few measurements.
    /// </summary>
    internal TimeSpan? Find(NodeTuning tuning)
    {
        var key = KeyOf(tuning);
        lock (_lock)
        {
            var times = _measured.Where(one => one.Settings == key).Select(one => one.Time).Order().ToList();
            return times.Count < Samples ? null : times[times.Count / 2];
        }
    }

    internal void Add(NodeTuning tuning, TimeSpan time)
    {
        lock (_lock)
            _measured.Add((KeyOf(tuning), time));
    }

    private static string KeyOf(NodeTuning tuning) =>
        $"{tuning.ElectionTimeout} {string.Join(' ', tuning.ExtraArguments)} {string.Join(' ', tuning.ExtraVariables)}";
}

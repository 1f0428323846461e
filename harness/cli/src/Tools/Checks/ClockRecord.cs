using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Cli.Tools.Checks;

/// <summary>Finds clock faults in the timeline stored next to a history file.</summary>
internal static class ClockRecord
{
    private const string Timeline = "timeline.jsonl";

    /// <summary>
    /// Returns the run time, in nanoseconds, up to which no node's clock was changed; null without a readable timeline.
    /// </summary>
    /// <param name="history">A file in the run's folder or its <c>histories</c> subfolder.</param>
    public static long? FindFirstClockChange(string history)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(history));
        var timeline = new[] { folder, Path.GetDirectoryName(folder) }.OfType<string>().Select(near => Path.Combine(near, Timeline)).FirstOrDefault(File.Exists);
        try
        {
            return timeline is null ? null : TouchedClocks.Since(TimelineReader.ReadFile(timeline));
        }
        catch (MalformedInputException)
        {
            return null;
        }
    }
}

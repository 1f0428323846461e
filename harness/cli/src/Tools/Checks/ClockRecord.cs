using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Cli.Tools.Checks;

/// <summary>What the folder of a run tells about the clocks of its nodes.</summary>
internal static class ClockRecord
{
    private const string Timeline = "timeline.jsonl";

    /// <summary>Until when nobody set a clock, in nanoseconds of the run that a history is of; null if nobody can say.</summary>
    /// <param name="history">Stands in the run's folder, or in its <c>histories</c>.</param>
    public static long? Beside(string history)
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

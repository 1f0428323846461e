using System.Buffers.Binary;
using System.Text;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>
/// Constants and parsers for the instrumentation protocol in this folder's README. The shared file consists of 32-bit
/// words.
/// </summary>
internal static class PointProtocol
{
    public const string Variable = "JEPSEN_POINTS";

    /// <summary>The <c>JEPSEN_POINTS</c> value that makes a node print its point table's digest and continue.</summary>
    public const string PrintDigest = "?";

    /// <summary>The <c>JEPSEN_POINTS</c> value that makes a node print its point table and exit.</summary>
    public const string PrintTable = "-";

    public const string Remedy = "build it with elastickv-jepsen instrument";

    public const int WordSize = sizeof(int), PassesWord = 19, FirstGate = 20;

    /// <summary>
    /// The largest hit count for an instrumentation point. It fits in one byte, so that nodes never see a torn write.
    /// </summary>
    public const int MaxHit = byte.MaxValue;

    public const int SleepMilliseconds = 20;

    /// <summary>The maximum point table length in characters, ten times elastickv's.</summary>
    public const int MaxTableLength = 64 << 20;

    private const int SleepWord = 18;

    /// <summary>
    /// Extracts the point table's digest from a node's output. Returns null for an uninstrumented build.
    /// </summary>
    public static string? FindDigest(string output) => FindReport(output.Split('\n'), "table");

    /// <summary>The id of the point at which a process killed itself; null if it ended otherwise.</summary>
    public static string? FindKill(NodeExit? exit) =>
        exit is { ExitCode: 137, Output.IsDefault: false } ? FindReport(exit.Output, "killed at") : null;

    /// <summary>
    /// Returns the initial contents of a point file. The file must not be sparse, because touching a mapped hole on a
    /// full disk kills the node.
    /// </summary>
    public static byte[] CreateFile(PointTable table)
    {
        var content = new byte[(FirstGate + table.Points.Length) * WordSize];
        Encoding.ASCII.GetBytes($"JPOINTS2{table.Digest}", content);
        BinaryPrimitives.WriteInt32LittleEndian(content.AsSpan(SleepWord * WordSize), SleepMilliseconds);
        return content;
    }

    /// <summary>
    /// Returns the value of a <c>JEPSEN_POINTS</c> message, or null. Searches within lines, since another thread's
    /// output may precede it.
    /// </summary>
    private static string? FindReport(IEnumerable<string> lines, string subject) => lines
        .Select(line => line.Split($"{Variable}: {subject} "))
        .FirstOrDefault(parts => parts.Length > 1)?[1].Trim();
}

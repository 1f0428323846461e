using System.Buffers.Binary;
using System.Text;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>The constants of the protocol in this folder's README. The file consists of 32-bit words.</summary>
internal static class PointProtocol
{
    public const string Variable = "JEPSEN_POINTS";

    /// <summary>As the value of the variable: the node prints the digest of its table, and goes on.</summary>
    public const string PrintDigest = "?";

    /// <summary>As the value of the variable: the node prints its table, and exits.</summary>
    public const string PrintTable = "-";

    public const string Remedy = "build it with elastickv-jepsen instrument";

    public const int WordSize = sizeof(int), PassesWord = 19, FirstGate = 20;

    /// <summary>The suite changes only the lowest byte of a word, so that a node never reads half a change.</summary>
    public const int MaxHit = byte.MaxValue;

    public const int SleepMilliseconds = 20;

    /// <summary>Ten times the characters of elastickv's table.</summary>
    public const int MaxTableLength = 64 << 20;

    private const int SleepWord = 18;

    /// <summary>The digest that a node has printed; null if it has no points.</summary>
    public static string? FindDigest(string output) => FindReport(output.Split('\n'), "table");

    /// <summary>The id of the point at which a process killed itself; null if it ended otherwise.</summary>
    public static string? FindKill(NodeExit? exit) =>
        exit is { ExitCode: 137, Output.IsDefault: false } ? FindReport(exit.Output, "killed at") : null;

    /// <summary>Every byte is written, because touching a hole of a mapped file on a full disk kills a node.</summary>
    public static byte[] CreateFile(PointTable table)
    {
        var content = new byte[(FirstGate + table.Points.Length) * WordSize];
        Encoding.ASCII.GetBytes($"JPOINTS2{table.Digest}", content);
        BinaryPrimitives.WriteInt32LittleEndian(content.AsSpan(SleepWord * WordSize), SleepMilliseconds);
        return content;
    }

    /// <summary>A report may follow the beginning of a line that another thread is writing.</summary>
    private static string? FindReport(IEnumerable<string> lines, string subject) => lines
        .Select(line => line.Split($"{Variable}: {subject} "))
        .FirstOrDefault(parts => parts.Length > 1)?[1].Trim();
}

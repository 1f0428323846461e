using System.Reflection;
using System.Text;
using Elastickv.Jepsen.Harness.Clusters.Containers;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>
/// Detects a node's commit from Go's build info or an image label. The reference node has the suite's commit.
/// </summary>
internal static class NodeCommit
{
    private const int HashLength = 40;
    private const int BufferSize = 1 << 20;

    /// <summary>Returns the suite's commit for the default image, otherwise null.</summary>
    public static string? OfImage(string image) => image == DockerClusterOptions.DefaultImage ? SuiteCommit : null;

    /// <summary>Returns the commit that a binary was built from, or null if unknown.</summary>
    public static string? OfBinary(string path) =>
        path == NodeBinary.Default ? SuiteCommit
        : ReadAfter(path, "vcs.revision="u8, HashLength) is { } text && text.All(char.IsAsciiHexDigitLower) ? text
        : null;

    public static bool IsModified(string path) => ReadAfter(path, "\tvcs.modified="u8, "true".Length) == "true";

    public static string? OfLabels(IReadOnlyDictionary<string, string> labels) =>
        labels.GetValueOrDefault("org.opencontainers.image.revision") is { Length: > 0 } commit ? commit : null;

    private static string? SuiteCommit =>
        typeof(NodeCommit).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
            ?.InformationalVersion.Split('+', 2) is [_, var commit]
            ? commit
            : null;

    private static string? ReadAfter(string path, ReadOnlySpan<byte> stamp, int length)
    {
        if (Find(path, stamp) is not { } offset)
            return null;
        using var file = File.OpenHandle(path);
        var value = new byte[length];
        return RandomAccess.Read(file, value, offset + stamp.Length) == length ? Encoding.ASCII.GetString(value) : null;
    }

    /// <summary>The offset at which a file first has these bytes; null if it lacks them, or is missing.</summary>
    public static long? Find(string path, ReadOnlySpan<byte> stamp)
    {
        if (!File.Exists(path))
            return null;
        using var file = File.OpenRead(path);
        var (buffer, kept) = (new byte[BufferSize], 0);
        while (file.Read(buffer, kept, buffer.Length - kept) is > 0 and var read)
        {
            var filled = buffer.AsSpan(0, kept + read);
            if (filled.IndexOf(stamp) is >= 0 and var at)
                return file.Position - filled.Length + at;
            // A match may span two reads.
            kept = Math.Min(filled.Length, stamp.Length);
            filled[^kept..].CopyTo(buffer);
        }

        return null;
    }
}

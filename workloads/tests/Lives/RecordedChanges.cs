using System.IO.Compression;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>
/// The stored lives of comparisons between elastickv d9a031d and changed builds of it, without their logs. The changes
/// and their names are model-labelled. Only <c>nonce-lives</c>, which is of the reference node, keeps its known issues.
/// </summary>
internal static class RecordedChanges
{
    private static readonly Lazy<Dictionary<string, string[]>> All = new(Read);

    /// <summary>Returns the lines of a <c>lives.jsonl.gz</c>.</summary>
    public static string[] ListLines(string name) => All.Value[name];

    /// <summary>Writes a <c>lives.jsonl.gz</c> into a folder, and returns its path.</summary>
    public static string Write(string folder, IEnumerable<string> lines)
    {
        var path = Path.Combine(Directory.CreateDirectory(folder).FullName, "lives.jsonl.gz");
        using var file = new StreamWriter(new GZipStream(File.Create(path), CompressionLevel.Fastest));
        foreach (var line in lines)
            file.WriteLine(line);
        return path;
    }

    private static Dictionary<string, string[]> Read()
    {
        using var packed = typeof(RecordedChanges).Assembly.GetManifestResourceStream("changes-d9a031d.jsonl.br")!;
        using var text = new StreamReader(new BrotliStream(packed, CompressionMode.Decompress));
        return $"\n{text.ReadToEnd().TrimEnd()}".Split("\n# ").Skip(1).Select(part => part.Split('\n'))
            .ToDictionary(lines => lines[0], lines => lines[1..], StringComparer.Ordinal);
    }
}

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>One file's changes in a diff, with post-change line numbers.</summary>
internal sealed class FileChange(string path)
{
    public string Path => path;

    /// <summary>The diff's added and context lines, by line number.</summary>
    public Dictionary<int, string> Shown { get; } = [];

    public List<int> Added { get; } = [];

    /// <summary>
    /// The first line of each block that was deleted without replacement, keyed by the following line's number.
    /// </summary>
    public Dictionary<int, string> Removed { get; } = [];

    /// <summary>Whether a line is more than space or a comment.</summary>
    public static bool IsCode(string line) => line.Trim() is { Length: > 0 } text
        && (!text.StartsWith("//", StringComparison.Ordinal) || text.StartsWith("//go:", StringComparison.Ordinal));

    public static FileChange CreateNew(string path, IEnumerable<string> lines)
    {
        var file = new FileChange(path);
        foreach (var (at, line) in lines.Index())
            file.Shown[at + 1] = line;
        file.Added.AddRange(file.Shown.Keys);
        return file;
    }
}

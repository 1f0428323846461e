using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>
/// The copies of known-issue lists in a run's folder, which make its verdict reproducible anywhere. The Nth list is
/// <c>known-issues/N/NAME</c>; the shipped list is not copied.
/// </summary>
internal sealed class RunLists(RunFolder run)
{
    private readonly string _folder = Path.GetFullPath(Path.Combine(run.Target, "known-issues"));

    private string LaterFolder => Path.Combine(_folder, "later");

    /// <summary>Saves the lists, and the reproductions with which a replay confirms their bugs.</summary>
    public void Write(KnownIssueChoice known)
    {
        Write(_folder, known.Sources, known);
        var files =
            from list in known.Sources.Index()
            where list.Item != KnownIssueFile.Shipped
            from name in known.Issues.Select(issue => issue.ReproducedBy).OfType<string>()
            let folder = Path.GetDirectoryName(PathOf(_folder, list.Item, list.Index))!
            let source = Path.Combine(Path.GetDirectoryName(list.Item) ?? "", name)
            let copy = Path.GetFullPath(name, folder)
            where File.Exists(source) && copy.StartsWith($"{folder}/", StringComparison.Ordinal)
            select (source, copy);
        foreach (var (source, copy) in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(source, copy, overwrite: true);
        }
    }

    public void Write(Confirmations confirmations)
    {
        Directory.CreateDirectory(_folder);
        AtomicFile.Write(run.Confirmations, stream => stream.Write(confirmations.Serialize()));
    }

    /// <summary>Saves the project lists that a recheck added, replacing those of earlier rechecks.</summary>
    public void WriteLater(KnownIssueChoice known)
    {
        if (known.Later is not { } lists)
            return;
        if (Directory.Exists(LaterFolder))
            Directory.Delete(LaterFolder, recursive: true);
        Write(LaterFolder, lists, known);
    }

    /// <summary>Returns the path of each list's copy, or the original path for older runs without copies.</summary>
    public ImmutableArray<string> Locate(ImmutableArray<string> recorded) =>
        [.. recorded.Select((source, place) =>
            PathOf(_folder, source, place) is var copy && File.Exists(copy) ? copy : source)];

    public ImmutableArray<string> FindLater() => Directory.Exists(LaterFolder)
        ? [.. Directory.GetFiles(LaterFolder, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)]
        : [];

    /// <summary>Returns the run's known-issue lists that exist on this machine.</summary>
    public IEnumerable<string> FindAll() => Locate(run.ReadSubject()?.Lists ?? []).Where(Exists).Concat(FindLater());

    public static bool Exists(string source) => source == KnownIssueFile.Shipped || File.Exists(source);

    private static string PathOf(string folder, string source, int place) =>
        Path.Combine(folder, $"{place + 1:00}", Path.GetFileName(source));

    private static void Write(string folder, ImmutableArray<string> sources, KnownIssueChoice known)
    {
        foreach (var (place, source) in sources.Index())
        {
            if (!known.Texts.TryGetValue(source, out var text))
                continue;
            var copy = PathOf(folder, source, place);
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.WriteAllText(copy, text);
        }
    }
}

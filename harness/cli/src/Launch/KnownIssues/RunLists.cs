using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>
/// The copies of the user's lists in a run's folder, with which it gets the same verdict on any machine. Each is
/// <c>known-issues/N/NAME</c>, where N is its place among the run's lists. The shipped list is part of the suite.
/// </summary>
internal sealed class RunLists(RunFolder run)
{
    private readonly string _folder = Path.GetFullPath(Path.Combine(run.Target, "known-issues"));

    private string LaterFolder => Path.Combine(_folder, "later");

    public void Write(KnownIssueChoice known) => Write(_folder, known.Sources, known);

    /// <summary>Keeps the project's lists that a later check added, in place of those from any check before.</summary>
    public void WriteLater(KnownIssueChoice known)
    {
        if (known.Later is not { } lists)
            return;
        if (Directory.Exists(LaterFolder))
            Directory.Delete(LaterFolder, recursive: true);
        Write(LaterFolder, lists, known);
    }

    /// <summary>The copy of each recorded list. A run of an older release has none, and names the original.</summary>
    public ImmutableArray<string> Locate(ImmutableArray<string> recorded) =>
        [.. recorded.Select((source, place) =>
            PathOf(_folder, source, place) is var copy && File.Exists(copy) ? copy : source)];

    public ImmutableArray<string> FindLater() => Directory.Exists(LaterFolder)
        ? [.. Directory.GetFiles(LaterFolder, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)]
        : [];

    /// <summary>Every list of the run that this machine has.</summary>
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

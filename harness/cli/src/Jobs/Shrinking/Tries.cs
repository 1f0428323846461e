using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>The runs of a search in its store. Each is removed once its answer is in the journal; a search that was killed leaves one behind.</summary>
internal static class Tries
{
    /// <summary>The name of their folders.</summary>
    public const string Name = "shrink";

    /// <summary>Says to which search a run belongs.</summary>
    public static void Mark(RunFolder run, string journal) => File.WriteAllText(Owner(run), journal);

    /// <summary>Removes what was left behind. Only who holds the journal may do that: other searches go on in the same store.</summary>
    public static void RemoveOf(string journal, string store)
    {
        var all = new DirectoryInfo(Path.Combine(store, Name));
        foreach (var run in all.Exists ? all.GetDirectories().Select(folder => new RunFolder(folder.FullName)).Where(run => IsOf(run, journal)) : [])
            RunStore.Discard(run);
    }

    private static bool IsOf(RunFolder run, string journal)
    {
        try
        {
            return File.ReadAllText(Owner(run)) == journal;
        }
        catch (IOException)
        {
            // Another search has just removed it.
            return false;
        }
    }

    private static string Owner(RunFolder run) => Path.Combine(run.Root, "shrink-journal");
}

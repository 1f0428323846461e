using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>
/// Tracks the temporary run folders of a shrink search, so that those left by a killed search can be removed.
/// </summary>
internal static class Tries
{
    /// <summary>The store subfolder for shrinking attempts.</summary>
    public const string Name = "shrink";

    /// <summary>Tags a run with its search's journal path.</summary>
    public static void Mark(RunFolder run, string journal) => File.WriteAllText(Owner(run), journal);

    /// <summary>
    /// Deletes one search's leftover runs. The caller must hold its journal, since searches share the store.
    /// </summary>
    public static void RemoveLeftovers(string journal, string store)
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

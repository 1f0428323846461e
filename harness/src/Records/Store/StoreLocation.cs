namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>Where runs are stored by default, and how they stay out of a git repository.</summary>
internal static class StoreLocation
{
    private const string Usual = "store";
    private const string Alternative = "jepsen-store";
    private const string IgnoreFile = ".gitignore";

    /// <summary>
    /// The store's <c>.gitignore</c> contents. They cover only the suite's files, since the folder may hold others.
    /// </summary>
    private const string Ignored = """
        # Written by elastickv-jepsen. Runs hold keys, and must not be committed.
        /.gitignore
        /.lock
        /latest
        /archive.db*
        /*/[0-9]*T[0-9]*Z*/

        """;

    /// <summary>The store of the working directory.</summary>
    public static string Default => Choose(".");

    /// <summary>
    /// Returns <c>store</c>, or <c>jepsen-store</c> if that name is used for something else, such as elastickv's Go
    /// package.
    /// </summary>
    internal static string Choose(string directory)
    {
        var path = Path.Combine(directory, Usual);
        try
        {
            var store = new RunStore(path);
            var isFree = !Path.Exists(path) || Directory.GetFileSystemEntries(path).All(IsHidden);
            return isFree || store.IsMarked || store.Runs.Any() ? Usual : Alternative;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return Alternative;
        }

        static bool IsHidden(string entry) => Path.GetFileName(entry) is ['.', ..] or "lost+found";
    }

    /// <summary>
    /// Makes git ignore a new run. If the store has a user-written <c>.gitignore</c>, writes a separate one in the
    /// run's folder.
    /// </summary>
    internal static void HideFromGit(string store, RunFolder run)
    {
        var file = Path.Combine(store, IgnoreFile);
        if (!File.Exists(file))
            File.WriteAllText(file, Ignored);
        else if (File.ReadAllText(file) != Ignored)
            File.WriteAllText(Path.Combine(run.Root, IgnoreFile), "*\n");
    }
}

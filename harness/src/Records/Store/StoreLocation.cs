namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>Where runs are stored by default, and how they stay out of a git repository.</summary>
internal static class StoreLocation
{
    /// <summary>The folder of results by build. A command may write it before any run.</summary>
    public const string Results = "base-results";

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

    /// <summary>The suite's other folders. A store named <see cref="Alternative"/> is ignored as a whole.</summary>
    private const string Caches = $"/{Results}/\n/proof/\n/go-coverage/\n";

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
            var hasResults = Directory.Exists(Path.Combine(path, Results));
            return isFree || hasResults || store.IsMarked || store.Runs.Any() ? Usual : Alternative;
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
        if (!HideFromGit(store))
            File.WriteAllText(Path.Combine(run.Root, IgnoreFile), "*\n");
    }

    /// <summary>Makes git ignore the suite's files in a store. Returns false if the user's file decides that.</summary>
    internal static bool HideFromGit(string store)
    {
        var file = Path.Combine(store, IgnoreFile);
        var wanted = Ignored + (new DirectoryInfo(store).Name == Alternative ? "*\n" : Caches);
        var text = File.Exists(file) ? File.ReadAllText(file) : null;
        if (text is null or Ignored)
            File.WriteAllText(file, text = wanted);
        return text == wanted;
    }
}

using System.Globalization;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>The folder of all runs, <c>store/&lt;name&gt;/&lt;time&gt;/</c>, with <c>store/latest</c> pointing to the newest.</summary>
internal sealed partial class RunStore(string root)
{
    private const string LatestLink = "latest";
    private const string LockFile = ".lock";
    private const int LockTries = 100;
    private static readonly TimeSpan LockPause = TimeSpan.FromMilliseconds(20);

    /// <summary>The path of the store's default SQLite archive.</summary>
    public string Archive => Path.Combine(root, "archive.db");

    /// <summary>Every run that has a plan, by name and time.</summary>
    public IEnumerable<RunFolder> Runs =>
        from name in Folders(root)
        from run in Folders(name)
        where File.Exists(Path.Combine(run, "plan.json"))
        select new RunFolder(Path.GetFullPath(run));

    /// <summary>The run or campaign that <c>latest</c> points to; null if there is no such link.</summary>
    public RunFolder? Latest =>
        new FileInfo(Path.Combine(root, LatestLink)) is { LinkTarget: not null } link ? new RunFolder(link.FullName) : null;

    /// <summary>
    /// Whether the folder has a lock file, archive or <c>latest</c> link that identifies it as a store. Copies often
    /// lack the hidden lock file.
    /// </summary>
    internal bool IsMarked => File.Exists(Path.Combine(root, LockFile)) || File.Exists(Archive) || Latest is not null;

    /// <summary>The store that a run is in; null for a folder that was taken from elsewhere.</summary>
    public static RunStore? Of(RunFolder folder)
    {
        var store = new RunStore(Path.GetFullPath(Path.Combine(folder.Target, "..", "..")));
        return store.IsMarked ? store : null;
    }

    /// <exception cref="StoreException">The name cannot name a folder, or the store cannot be written.</exception>
    public RunFolder Create(string name, DateTimeOffset now)
    {
        if (!PlainName().IsMatch(name) || name == LatestLink)
            throw new StoreException($"--name {name} is not a valid folder name: use letters, digits, '-', '_' and '.', at most 100 characters.");
        try
        {
            Directory.CreateDirectory(root);
            using var held = Lock();
            var folder = new RunFolder(Path.GetFullPath(Path.Combine(root, FindUnusedName(name, now))));
            Directory.CreateDirectory(folder.Root);
            StoreLocation.HideFromGit(root, folder);
            return folder;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StoreException($"the store {root} cannot be written: {exception.Message} Name another with --store.", exception);
        }
    }

    /// <summary>
    /// Points <c>latest</c> at a run. Call this before it starts, so that it can be found even if the suite is killed.
    /// </summary>
    public void MarkLatest(RunFolder folder) =>
        AtomicFile.Link(Path.Combine(root, LatestLink), Path.GetRelativePath(Path.GetFullPath(root), folder.Root));

    /// <summary>Deletes a run's folder, and its parent in the store if that becomes empty.</summary>
    public static void Discard(RunFolder folder)
    {
        var store = Of(folder);
        Directory.Delete(folder.Root, recursive: true);
        using var held = store?.Lock();
        var name = new DirectoryInfo(Path.GetDirectoryName(folder.Root)!);
        if (store is not null && name.Exists && !name.EnumerateFileSystemInfos().Any())
            name.Delete();
    }

    /// <summary>
    /// Deletes a finished run without following symlinks. The plan and verdict go last, so that an interrupted deletion
    /// can be resumed.
    /// </summary>
    internal static void Remove(RunFolder folder)
    {
        DiskRemoval.Remove(folder);
        foreach (var entry in new DirectoryInfo(folder.Root).GetFiles().Where(file => file.Name is not ("plan.json" or "verdict.json")))
            entry.Delete();
        Discard(folder);
    }

    /// <summary>Lists subfolders by name, skipping symlinks such as <c>latest</c>.</summary>
    private static IEnumerable<string> Folders(string folder) =>
        Directory.Exists(folder) ? new DirectoryInfo(folder).EnumerateDirectories().Where(found => found.LinkTarget is null).Select(found => found.FullName).Order(StringComparer.Ordinal) : [];

    /// <summary>Returns an unused <c>NAME/TIME</c> path, adding a numeric suffix if necessary.</summary>
    private string FindUnusedName(string name, DateTimeOffset now)
    {
        var time = now.UtcDateTime.ToString(RunFolder.TimeFormat, CultureInfo.InvariantCulture);
        for (var number = 1; ; number++)
        {
            var relative = Path.Combine(name, number == 1 ? time : string.Create(CultureInfo.InvariantCulture, $"{time}-{number}"));
            if (!Directory.Exists(Path.Combine(root, relative)))
                return relative;
        }
    }

    /// <summary>Takes the store's lock file, which keeps concurrent suites from choosing the same folder.</summary>
    private FileStream Lock()
    {
        for (var tries = 1; ; tries++)
        {
            try
            {
                return new FileStream(Path.Combine(root, LockFile), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException) when (tries < LockTries && Directory.Exists(root))
            {
                Thread.Sleep(LockPause);
            }
        }
    }

    [GeneratedRegex("^[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}$", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex PlainName();
}

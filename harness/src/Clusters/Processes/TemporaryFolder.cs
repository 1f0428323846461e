using System.Globalization;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>
/// A temporary folder that is deleted on disposal. Its name identifies the creating process, so that orphans can be
/// cleaned up.
/// </summary>
internal sealed partial class TemporaryFolder : IDisposable
{
    internal const string InMemory = "/dev/shm";

    private const string Prefix = "elastickv-jepsen-";

    private TemporaryFolder(string path) => Path = path;

    public string Path { get; }

    /// <param name="purpose">A lowercase word to include in the name.</param>
    public static TemporaryFolder Create(string purpose)
    {
        var own = ProcessIdentity.Own;
        return new TemporaryFolder(Directory.CreateTempSubdirectory(string.Create(CultureInfo.InvariantCulture, $"{Prefix}{own.Pid}-{own.StartTime}-{purpose}-")).FullName);
    }

    /// <summary>Creates a private temporary folder in <c>/dev/shm</c>.</summary>
    internal static TemporaryFolder CreateInMemory(string purpose)
    {
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        var own = ProcessIdentity.Own;
        var path = FormattableString.Invariant($"{InMemory}/{Prefix}{own.Pid}-{own.StartTime}-{purpose}-{Guid.NewGuid():N}");
        return new TemporaryFolder(Directory.CreateDirectory(path, Private).FullName);
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);

    /// <summary>
    /// Deletes the folders of dead processes and returns their number. Unmount anything inside them first.
    /// </summary>
    public static int RemoveLeftovers() => new[] { System.IO.Path.GetTempPath(), InMemory }
        .Where(Directory.Exists)
        .SelectMany(root => Directory.EnumerateDirectories(root, $"{Prefix}*"))
        .Where(IsOrphaned).ToList().Count(Remove);

    private static bool IsOrphaned(string path) =>
        Name().Match(System.IO.Path.GetFileName(path)) is { Success: true } name
        && ProcessIdentity.Parse(name.Groups["pid"].Value, name.Groups["start"].Value) is { IsAlive: false };

    /// <summary>
    /// Deletes a folder. Returns false on failure, as when another user owns it or another suite is deleting it.
    /// </summary>
    private static bool Remove(string path)
    {
        try
        {
            Directory.Delete(path, recursive: true);
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    [GeneratedRegex("^elastickv-jepsen-(?<pid>[0-9]{1,9})-(?<start>[0-9]{1,18})-[a-z]+-", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Name();
}

using System.Globalization;
using System.IO.Enumeration;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// Measures and formats a folder's apparent size. Holes in sparse files count, and symlinks are not followed.
/// </summary>
internal static class FolderSize
{
    public static long Measure(string folder)
    {
        var options = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };
        return new FileSystemEnumerable<long>(folder, (ref entry) => entry.IsDirectory ? 0 : entry.Length, options).Sum();
    }

    public static string Format(long bytes) => bytes < 1_000_000_000
        ? string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e6:0.0} MB")
        : string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e9:0.00} GB");
}

using System.Runtime.InteropServices;
using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>Reads extended attributes (xattr(7)), which store data outside a file's contents.</summary>
internal static partial class ExtendedAttributes
{
    /// <summary>Linux's size limit for an attribute value or name list, in bytes.</summary>
    private const int MaximumSize = 1 << 16;

    /// <summary>Returns each extended attribute of a path as a small pseudo-file.</summary>
    public static IEnumerable<DiskFile> Of(string path, string name)
    {
        if (!OperatingSystem.IsLinux() || List(path, null, 0) <= 0)
            yield break;
        var names = new byte[MaximumSize];
        var length = (int)List(path, names, (nuint)names.Length);
        foreach (var attribute in Encoding.UTF8.GetString(names, 0, Math.Max(0, length)).Split('\0', StringSplitOptions.RemoveEmptyEntries))
        {
            var value = new byte[MaximumSize];
            var size = (int)Get(path, attribute, value, (nuint)value.Length);
            if (size >= 0)
                yield return DiskFile.Of($"{name} (attribute {attribute})", value[..size]);
        }
    }

    [LibraryImport("libc", EntryPoint = "llistxattr", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32 | DllImportSearchPath.SafeDirectories)]
    private static partial nint List(string path, byte[]? list, nuint size);

    [LibraryImport("libc", EntryPoint = "lgetxattr", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32 | DllImportSearchPath.SafeDirectories)]
    private static partial nint Get(string path, string name, byte[] value, nuint size);
}

using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>Detects files in unsupported compression formats, so that they can be reported as not searched.</summary>
internal static class PackedFile
{
    private const int HeadSize = 10;

    private static readonly (string Name, byte[] Magic)[] Packings =
    [
        ("7z", [.. "7z"u8, 0xBC, 0xAF, 0x27, 0x1C]), ("rar", [.. "Rar!"u8, 0x1A, 0x07]), ("lzop", [0x89, .. "LZO"u8, 0x00, 0x0D, 0x0A]),
    ];

    /// <summary>Returns the name of the file's unsupported compression format, or null.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static string? Of(DiskFile file)
    {
        if (file.Length < HeadSize)
            return null;
        Span<byte> head = stackalloc byte[HeadSize];
        using var stream = file.Open();
        head = head[..stream.ReadAtLeast(head, HeadSize, throwOnEndOfStream: false)];
        foreach (var (name, magic) in Packings)
        {
            if (head.StartsWith(magic))
                return name;
        }

        return null;
    }
}

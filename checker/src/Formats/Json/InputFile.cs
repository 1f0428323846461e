using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>Opens a recorded file for reading, decompressing gzip content regardless of the file name.</summary>
internal static class InputFile
{
    private const int BufferSize = 1 << 16;

    /// <exception cref="MalformedInputException">The file does not exist, is a folder or a pipe, or cannot be read.</exception>
    public static Stream Open(string path)
    {
        if (Directory.Exists(path))
            throw new MalformedInputException(path, 0, "is a folder, not a file");
        try
        {
            var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, BufferSize, FileOptions.SequentialScan);
            if (file.CanSeek)
                return IsGzip(file) ? new GzipFile(file) : file;
            file.Dispose();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new MalformedInputException(path, 0, $"cannot be opened: {e.Message.TrimEnd('.')}", e);
        }

        throw new MalformedInputException(path, 0, "is a pipe, which cannot be read twice: write it to a file first");
    }

    private static bool IsGzip(FileStream file)
    {
        Span<byte> magic = stackalloc byte[2];
        var isGzip = file.ReadAtLeast(magic, 2, throwOnEndOfStream: false) == 2 && magic[0] == 0x1f && magic[1] == 0x8b;
        file.Seek(0, SeekOrigin.Begin);
        return isGzip;
    }
}

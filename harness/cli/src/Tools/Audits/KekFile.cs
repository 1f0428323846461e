using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

internal static class KekFile
{
    private const int MostCounted = 1 << 16;

    /// <exception cref="BadInputException">It cannot be read, or is not a key.</exception>
    public static byte[] Read(string path)
    {
        const string Remedy = "pass the nodes' --kekFile, a file of 32 raw bytes.";
        if (Directory.Exists(path))
            throw new BadInputException($"--kek {path} is a folder: {Remedy}");
        try
        {
            // The length of a pipe or symbolic link target is known only by reading.
            using var file = File.OpenRead(path);
            var bytes = new byte[MostCounted];
            var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            var size = length < MostCounted ? $"{length}" : $"at least {length}";
            return length == KeyWrap.KeySize
                ? bytes[..length]
                : throw new BadInputException($"--kek {path} has {size} bytes: {Remedy}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException($"--kek {path} cannot be read: {exception.Message.TrimEnd('.')}: {Remedy}", exception);
        }
    }
}

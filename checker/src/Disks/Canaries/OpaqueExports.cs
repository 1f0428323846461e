using System.Buffers;
using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Accounts;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Finds exports that may hide values from the leak scan. Ciphertext and unknown compression look alike, so only known
/// formats and ordinary text pass, unless the scenario declares the export encrypted.
/// </summary>
internal static class OpaqueExports
{
    private const int Window = 2 * RandomnessHeuristic.Shortest;

    /// <summary>The bytes of random-looking text allowed per export, for checksums and ids.</summary>
    private const int MaxRandomText = 512;

    private static readonly SearchValues<byte> Binary = SearchValues.Create(
    [
        .. Enumerable.Range(1, 31).Where(code => code is not (>= '\a' and <= '\r' or '\e')).Select(code => (byte)code),
    ]);

    /// <summary>Reports each export's first opaque file, skipping exports already known to leak values.</summary>
    public static IEnumerable<Finding> Find(RunRecord run, List<Finding> leaks, CancellationToken stop) =>
        from image in run.Exports.Concat(run.Outputs.Where(output => output.Label is CaptureLabel.Printed))
        where !run.SealedExports.Contains(image.Node)
            && !leaks.Exists(leak => leak.Key is not null && (leak.Node, leak.Capture) == (image.Node, image.Label))
        let path = FindFile(image, stop)
        where path is not null
        select new Finding(
            EvidenceKinds.OpaqueExport,
            $"{path}, written by step {image.Node}, has bytes that no known format explains, so it may hide values")
        {
            Node = image.Node,
            Capture = image.Label,
            File = path,
        };

    private static string? FindFile(DiskImage image, CancellationToken stop)
    {
        var allowance = MaxRandomText;
        foreach (var file in image.Files)
        {
            try
            {
                if (!IsExplained(image, file, ref allowance, stop))
                    return file.Path;
            }
            catch (Exception error) when (error is IOException or InvalidDataException or UnauthorizedAccessException)
            {
                return file.Path;
            }
        }

        return null;
    }

    private static bool IsExplained(DiskImage image, DiskFile file, ref int allowance, CancellationToken stop)
    {
        using var stream = new BufferedStream(file.Open());
        if (ReadGzipLength(stream, file.Length) is { } length)
        {
            using var plain = new CountedStream(Packing.Gzip.Unpack(stream)!);
            return IsPlain(plain, length + 1, ref allowance, stop) && plain.Position == length;
        }

        foreach (var (start, end) in FileAccounts.Of(image, file).Parsed.Gaps(file.Length))
        {
            stream.Position = start;
            if (!IsPlain(stream, end - start, ref allowance, stop))
                return false;
        }

        return true;
    }

    /// <summary>
    /// Reads the uncompressed length from a gzip trailer; null if not gzip. Trailing data makes it wrong.
    /// </summary>
    private static long? ReadGzipLength(Stream stream, long size)
    {
        Span<byte> trailer = stackalloc byte[sizeof(uint)];
        if (size < trailer.Length || (stream.ReadByte(), stream.ReadByte()) is not (0x1F, 0x8B))
            return null;
        stream.Position = size - trailer.Length;
        stream.ReadExactly(trailer);
        stream.Position = 0;
        return BinaryPrimitives.ReadUInt32LittleEndian(trailer);
    }

    private static bool IsPlain(Stream stream, long length, ref int allowance, CancellationToken stop)
    {
        Span<byte> buffer = stackalloc byte[Window];
        for (var left = length; left > 0; left -= Window)
        {
            stop.ThrowIfCancellationRequested();
            var wanted = (int)Math.Min(Window, left);
            var window = buffer[..stream.ReadAtLeast(buffer[..wanted], wanted, throwOnEndOfStream: false)];
            if (window.IsEmpty)
                break;
            if (RandomnessHeuristic.LooksRandom(window) && (window.ContainsAny(Binary) || (allowance -= window.Length) < 0))
                return false;
        }

        return true;
    }
}

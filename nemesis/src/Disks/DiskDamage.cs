using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Nemesis.Disks;

/// <summary>Corrupts ciphertext, wrapped keys or a Raft log entry in a disk image.</summary>
internal static class DiskDamage
{
    /// <summary>The combined size of an envelope's key id and nonce, which precede its ciphertext.</summary>
    private const int Ciphertext = 4 + 12;

    /// <summary>
    /// The minimum number of entries in a WAL segment to corrupt. With fewer, damage could pass for a torn final write.
    /// </summary>
    private const int FewestEntries = 3;

    /// <summary>
    /// The prefix of an encrypted value in any store: state byte, zero expiry, envelope version and flag (spec §2.2,
    /// §2.3).
    /// </summary>
    private static readonly byte[] SealedValue = [RowHeader.SealedLive, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0];

    /// <summary>The distance from the JSON name <c>"wrapped"</c> to the middle of its 80-character value.</summary>
    private const int WithinWrappedKey = 40;

    /// <summary>The number of bytes to zero, equal to the size of a GCM tag.</summary>
    private const int Zeros = 16;

    private static ReadOnlySpan<byte> WrappedKey => "\"wrapped\""u8;

    /// <summary>
    /// Returns a corrupted copy of the image and the number of damaged spots. A truncated file counts as one.
    /// </summary>
    public static (DiskImage Image, int Places) Apply(DiskImage image, Place place, DamageKind kind)
    {
        var places = 0;
        image = SqliteCheckpoints.Checkpoint(RenamedFiles.Recognize(image));
        var files = image.Files.Select(file => Places.Of(file.KnownPath) == place ? Damage(file) : file).ToList();
        return (image with { Files = [.. files] }, places);

        DiskFile Damage(DiskFile file)
        {
            var bytes = file.Read();
            var isPebble = place == Place.Store && PebbleEnvelopes.IsPebbleFile(file);
            var offsets = place switch
            {
                _ when isPebble => [.. PebbleEnvelopes.TagOffsets(file)],
                Place.RaftLog => MiddleOf(image, file, bytes),
                Place.Sidecar => FindOffsetsAfter(WrappedKey, WithinWrappedKey, bytes),
                _ => FindOffsetsAfter(SealedValue, Ciphertext, bytes),
            };
            if (offsets.Count == 0)
                return file;
            places += kind == DamageKind.CutOff ? 1 : offsets.Count;
            if (kind == DamageKind.CutOff)
                return file.With(bytes[..offsets[0]]);
            foreach (var offset in offsets)
            {
                if (kind == DamageKind.Flipped)
                    bytes[offset] ^= 1;
                else
                    bytes.AsSpan(offset, Math.Min(Zeros, bytes.Length - offset)).Clear();
            }

            // Otherwise Pebble's own checksum would catch the damage before the envelope is opened.
            if (isPebble)
                PebbleEnvelopes.RepairChecksums(file, bytes);
            return file.With(bytes);
        }
    }

    /// <summary>
    /// Returns the offsets that lie <c>distance</c> bytes after the end of each occurrence of a pattern.
    /// </summary>
    private static List<int> FindOffsetsAfter(ReadOnlySpan<byte> pattern, int distance, ReadOnlySpan<byte> bytes)
    {
        var offsets = new List<int>();
        for (var from = 0; bytes[from..].IndexOf(pattern) is >= 0 and var found;)
        {
            from += found + pattern.Length;
            if (from + distance < bytes.Length)
                offsets.Add(from + distance);
        }

        return offsets;
    }

    private static List<int> MiddleOf(DiskImage image, DiskFile file, ReadOnlySpan<byte> bytes)
    {
        var entries = new WalLog(image).Entries().Where(entry => entry.File == file.Path && entry.Data.Length > 0).ToList();
        if (entries.Count < FewestEntries)
            return [];
        var entry = entries[entries.Count / 2];
        var place = bytes[(int)entry.Offset..].IndexOf(entry.Data.Span);
        return place < 0 ? [] : [(int)entry.Offset + place + entry.Data.Length - 1];
    }
}

using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Nemesis.Disks;

/// <summary>Damages files in an image of a disk, each where it certainly matters.</summary>
internal static class DiskDamage
{
    /// <summary>Behind the key id and the nonce of an envelope.</summary>
    private const int Ciphertext = 4 + 12;

    /// <summary>A log entry with fewer around it may be the first, or the end, where damage would be taken for a write that broke off.</summary>
    private const int FewestEntries = 3;

    /// <summary>What a sealed value begins with, whatever kind of store holds it: state, no end, version and flag of the envelope (spec §2.2, §2.3).</summary>
    private static readonly byte[] SealedValue = [RowHeader.SealedLive, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0];

    /// <summary>Behind colon, blank and quote, and in the midst of 80 characters.</summary>
    private const int WithinWrappedKey = 40;

    /// <summary>As long as the tag that proves an envelope.</summary>
    private const int Zeros = 16;

    private static ReadOnlySpan<byte> WrappedKey => "\"wrapped\""u8;

    /// <summary>The same image but for the damage, and in how many places it is. A file that is cut off has one.</summary>
    public static (DiskImage Image, int Places) Do(DiskImage image, Place place, DamageKind kind)
    {
        var places = 0;
        image = FoldedJournals.Fold(image);
        var files = image.Files.Select(file => Places.Of(file.Path) == place ? Damage(file) : file).ToList();
        return (image with { Files = [.. files] }, places);

        DiskFile Damage(DiskFile file)
        {
            var bytes = file.Read();
            var isPebble = place == Place.Store && PebbleEnvelopes.IsPebbleFile(file);
            var offsets = place switch
            {
                _ when isPebble => [.. PebbleEnvelopes.TagOffsets(file)],
                Place.RaftLog => MiddleOf(image, file, bytes),
                Place.Sidecar => Behind(WrappedKey, WithinWrappedKey, bytes),
                _ => Behind(SealedValue, Ciphertext, bytes),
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

    /// <summary>So far behind each end of a pattern.</summary>
    private static List<int> Behind(ReadOnlySpan<byte> pattern, int distance, ReadOnlySpan<byte> bytes)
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

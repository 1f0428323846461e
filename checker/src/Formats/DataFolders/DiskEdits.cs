using System.Buffers.Binary;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// Tampers with rows and snapshots in a disk image and recomputes their checksums, so that no checksum detects the
/// change.
/// </summary>
internal static class DiskEdits
{
    /// <summary>
    /// Finds the encrypted row versions under a key prefix whose bytes appear verbatim in a store file, so can be
    /// edited in place.
    /// </summary>
    public static IEnumerable<StoredRow> FindRows(DiskImage image, byte[] prefix) =>
        from source in RowSources.Of(image)
        where Places.Of(source.File.KnownPath) == Place.Store
        let bytes = Read(source.File)
        from row in source.Read()
        where row.Kind == RowKind.Version && row.Header.IsSealed && row.Key.Span.StartsWith(prefix)
        where bytes.AsSpan().IndexOf(row.Value.Span) >= 0
        select row with { Key = row.Key.ToArray(), Value = row.Value.ToArray() };

    /// <summary>Returns a copy of the image with the rows' raw values replaced by others of the same length.</summary>
    public static DiskImage ReplaceValues(DiskImage image, IReadOnlyCollection<(StoredRow Row, byte[] Value)> edits)
    {
        var files = image.Files.Select(file => Places.Of(file.KnownPath) == Place.Store ? Edit(file) : file);
        return image with { Files = [.. files] };

        DiskFile Edit(DiskFile file)
        {
            var original = Read(file);
            var changed = original.ToArray();
            foreach (var (row, value) in edits)
            {
                for (var at = 0; original.AsSpan(at).IndexOf(row.Value.Span) is >= 0 and var next; at += next + 1)
                    value.CopyTo(changed, at + next);
            }

            if (PebbleEnvelopes.IsPebbleFile(file) && !changed.AsSpan().SequenceEqual(original))
                PebbleEnvelopes.RepairChecksums(file, changed);
            return With(file, changed);
        }
    }

    /// <summary>Sets the version character in every snapshot's header. Returns null if there is no snapshot.</summary>
    public static DiskImage? SetSnapshotVersion(DiskImage image, char version)
    {
        var files = image.Files.ToBuilder();
        foreach (var (place, file) in image.Files.Index())
        {
            var index = SnapshotFile.IndexOf(file);
            var bytes = index is null ? [] : Read(file);
            if (!bytes.AsSpan().StartsWith(Magics.SnapshotHeader))
                continue;
            bytes[Magics.SnapshotHeader.Length] = (byte)version;
            var checksum = Crc32C.Update(0, bytes.AsSpan(..^sizeof(uint)));
            BinaryPrimitives.WriteUInt32BigEndian(bytes.AsSpan(^sizeof(uint)), checksum);
            files[place] = With(file, bytes);
            foreach (var record in image.Files.Index().Where(other => SnapshotToken.Of(other.Item)?.Index == index))
                files[record.Index] = With(record.Item, RenewToken(Read(record.Item), checksum));
        }

        return files.SequenceEqual(image.Files) ? null : image with { Files = files.ToImmutable() };
    }

    /// <summary>
    /// Updates the snapshot checksum in a <c>.snap</c> file's token, and recomputes that file's own checksum.
    /// </summary>
    private static byte[] RenewToken(byte[] file, uint checksum)
    {
        const int ChecksumInToken = 13;
        const byte ChecksumTag = 0x08, ContentTag = 0x12;
        var cursor = new ByteCursor(file);
        if (!cursor.TryField(out _) || !cursor.TryField(out var second))
            return file;
        var content = second.Bytes.ToArray();
        var token = content.AsSpan().IndexOf(Magics.SnapshotToken);
        BinaryPrimitives.WriteUInt32BigEndian(content.AsSpan(token + ChecksumInToken), checksum);
        using var renewed = new MemoryStream();
        using var writer = new BinaryWriter(renewed);
        writer.Write(ChecksumTag);
        writer.Write7BitEncodedInt64(Crc32C.Update(0, content));
        writer.Write(ContentTag);
        writer.Write7BitEncodedInt(content.Length);
        writer.Write(content);
        return renewed.ToArray();
    }

    private static byte[] Read(DiskFile file) => PebbleEnvelopes.ReadAll(file);

    private static DiskFile With(DiskFile file, byte[] bytes) =>
        file with { Length = bytes.Length, Open = () => new MemoryStream(bytes, writable: false) };
}

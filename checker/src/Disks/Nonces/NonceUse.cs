using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>The location and authentication tag of an envelope that uses a nonce.</summary>
/// <param name="Tag">The tag of the envelope: another tag means other content.</param>
internal readonly record struct NonceUse(UInt128 Tag, DiskImage Image, string File, long Offset)
{
    /// <summary>Whether the envelope is that of a row, and not of a log entry.</summary>
    public bool IsOfRow { get; init; }

    /// <summary>Rereads the file and returns the row at this location, or null.</summary>
    public StoredRow? Row()
    {
        var (file, offset, tag) = (File, Offset, Tag);
        return RowSources.Of(Image).FirstOrDefault(source => source.File.Path == file)?.Read()
            .FirstOrDefault(row => row.Offset == offset && row.Kind == RowKind.Version && Envelope.Fits(row.Body) && NonceLedger.Tag(new Envelope(row.Body)) == tag);
    }

    /// <summary>Rereads the Raft log and returns the entry at this location, or null.</summary>
    public WalEntry? Entry()
    {
        var (file, offset) = (File, Offset);
        return new WalLog(Image).Entries().FirstOrDefault(entry => entry.File == file && entry.Offset == offset);
    }

    public override string ToString() => $"{File} of {Image.QualifiedNode} ({Image.Label}) at offset {Offset}";
}

using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>A file that holds raw store rows, such as a snapshot, SSTable, WAL or database.</summary>
internal abstract class RowSource(DiskImage image, DiskFile file)
{
    private RowSurvey? _survey;

    public DiskImage Image { get; } = image;

    public DiskFile File { get; } = file;

    /// <summary>Whether the file holds the store's complete state at <see cref="Index"/>, in key order.</summary>
    public abstract bool IsWhole { get; }

    /// <summary>The Raft index in a snapshot's file name; null for a store, which records it in a row.</summary>
    public virtual ulong? Index => null;

    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="InvalidDataException">The file is not in the expected format.</exception>
    public abstract IEnumerable<StoredRow> Read();

    /// <summary>
    /// Verifies the whole-file checksum, if the format has one. <see cref="Read"/> already omits rows in damaged parts.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public virtual bool IsIntact() => true;

    /// <summary>
    /// The offsets and reasons of unreadable parts, valid after <see cref="Read"/> or <see cref="Survey"/> has
    /// finished.
    /// </summary>
    public IEnumerable<(long Offset, string Reason)> Damage => _survey?.Damage ?? DamageSeen;

    protected abstract IEnumerable<(long Offset, string Reason)> DamageSeen { get; }

    /// <summary>Returns the file's store metadata, cached across checkers. Throws as <see cref="Read"/> does.</summary>
    public RowSurvey Survey() => _survey ??= Derived.From(
        File, (GetType(), RowSources.SqliteWalOf(Image, File)), () => new RowSurvey(Read()) { Damage = [.. DamageSeen] });
}

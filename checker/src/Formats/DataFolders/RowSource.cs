using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>Something on a disk that holds raw rows.</summary>
internal abstract class RowSource(DiskImage image, DiskFile file)
{
    private RowSurvey? _survey;

    public DiskImage Image { get; } = image;

    public DiskFile File { get; } = file;

    /// <summary>Whether it is the state of the store at <see cref="Index"/>, in the order of its keys, and not only a part of it.</summary>
    public abstract bool IsWhole { get; }

    /// <summary>The Raft index of a snapshot, by its name; null for a store, which says so itself in a row.</summary>
    public virtual ulong? Index => null;

    /// <summary>The rows, as far as they can be read.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="InvalidDataException">The file is not what its name says.</exception>
    public abstract IEnumerable<StoredRow> Read();

    /// <summary>Whether nothing says that the file is not as it was written; reads it again where that takes a checksum of all of it. Rows of damaged parts of a file are left out by <see cref="Read"/>.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public virtual bool IsIntact() => true;

    /// <summary>What could not be read, once <see cref="Read"/> or <see cref="Survey"/> has ended.</summary>
    public IEnumerable<(long Offset, string Reason)> Damage => _survey?.Damage ?? DamageSeen;

    protected abstract IEnumerable<(long Offset, string Reason)> DamageSeen { get; }

    /// <summary>Reads the file only if no checker has surveyed it yet. Throws as <see cref="Read"/> does.</summary>
    public RowSurvey Survey() => _survey ??= Derived.From(
        File, (GetType(), RowSources.SqliteWalOf(Image, File)), () => new RowSurvey(Read()) { Damage = [.. DamageSeen] });
}

using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>
/// Records every nonce on all disks to detect reuse. Keys are compared by their material, so different ids cannot hide
/// a reuse. Uses are stored in pages of consecutive counters, which spill to a temporary file.
/// </summary>
/// <param name="most">How many nonces are kept.</param>
/// <param name="memoryBytes">The size of the pages that are kept in memory.</param>
internal sealed class NonceLedger(int most = NonceLedger.MaximumNonces, int memoryBytes = 4 << 20) : IDisposable
{
    /// <summary>The maximum number of nonces recorded. Exceeding it makes the verdict unknown.</summary>
    public const int MaximumNonces = 4_000_000;

    private const int SlotsPerPage = 32;
    private const int SlotSize = 32;
    private const long PageSize = SlotsPerPage * SlotSize;

    private readonly Dictionary<(UInt128 Key, Nonce Page), (int Number, uint Used)> _pages = [];
    private readonly List<(DiskImage Image, string File)> _files = [];
    private Stream _slots = new MemoryStream();

    public int Count { get; private set; }

    /// <summary>The number of nonces not recorded because the limit was reached.</summary>
    public long Dropped { get; private set; }

    /// <summary>Records the use of a nonce under a key.</summary>
    /// <returns>An earlier use of the same nonce under the same key for other content, or null.</returns>
    /// <exception cref="IOException">The temporary file cannot be written.</exception>
    public NonceUse? Add(UInt128 key, Nonce nonce, NonceUse use)
    {
        var id = (key, nonce with { Count = nonce.Count / SlotsPerPage });
        var (page, used) = _pages.GetValueOrDefault(id, (_pages.Count, 0u));
        var index = (int)(nonce.Count % SlotsPerPage);
        var position = (page * PageSize) + (index * SlotSize);
        if ((used & (1u << index)) != 0)
            return Read(position) is var known && known.Tag == use.Tag ? null : known;

        if (Count == most)
        {
            Dropped++;
            return null;
        }

        Write(position, use);
        _pages[id] = (page, used | (1u << index));
        Count++;
        return null;
    }

    public static UInt128 Tag(Envelope envelope) => BinaryPrimitives.ReadUInt128LittleEndian(envelope.Tag);

    public void Dispose() => _slots.Dispose();

    private NonceUse Read(long position)
    {
        Span<byte> bytes = stackalloc byte[SlotSize];
        _slots.Position = position;
        _slots.ReadExactly(bytes);
        var slot = MemoryMarshal.Read<Slot>(bytes);
        return new(slot.Tag, _files[slot.File].Image, _files[slot.File].File, slot.Offset) { IsOfRow = slot.IsOfRow };
    }

    private void Write(long position, NonceUse use)
    {
        if (_files is not [.., var last] || !ReferenceEquals(last.Image, use.Image) || last.File != use.File)
            _files.Add((use.Image, use.File));
        if (position >= memoryBytes && _slots is MemoryStream memory)
        {
            // Deleted at once, so that not even a kill leaves it behind.
            var path = Path.GetTempFileName();
            var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
            File.Delete(path);
            memory.WriteTo(file);
            _slots = file;
        }

        Span<byte> bytes = stackalloc byte[SlotSize];
        MemoryMarshal.Write(bytes, new Slot(use.Tag, use.Offset, _files.Count - 1, use.IsOfRow));
        _slots.Position = position;
        _slots.Write(bytes);
    }

    [StructLayout(LayoutKind.Sequential, Size = SlotSize)]
    private readonly record struct Slot(UInt128 Tag, long Offset, int File, bool IsOfRow);
}

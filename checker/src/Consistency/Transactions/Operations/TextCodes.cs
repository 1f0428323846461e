using System.Numerics;
using System.Runtime.InteropServices;
using System.Text;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>
/// Interns ASCII strings as consecutive numbers. The bytes are stored in shared chunks, because a long history has
/// millions that are only ever compared.
/// </summary>
internal sealed class TextCodes
{
    /// <summary>The result for a text that cannot be stored, because it is too long or the table is full.</summary>
    public const int None = -1;

    private const int ChunkBits = 20;
    private const int ChunkBytes = 1 << ChunkBits;
    private const int FirstBytes = 1 << 8;
    private const int MaxChunks = 1 << (31 - ChunkBits);
    private const int MaxLength = ChunkBytes >> 4;
    private const int FirstSlots = 64;

    private readonly List<byte[]> _chunks = [];
    private readonly ChunkedList<Place> _places = new();
    private Slot[] _slots = NewSlots(FirstSlots);
    private int _used;

    public string this[int number] => Encoding.ASCII.GetString(BytesOf(number));

    /// <summary>The number of a text, which is added if it is new.</summary>
    public int Of(ReadOnlySpan<byte> text)
    {
        var hash = (uint)(TextHash.Of(text) >> 32);
        ref var slot = ref Find(_slots, hash, text);
        if (slot.Number != None || text.Length > MaxLength || !TryKeep(text, out var place))
            return slot.Number;
        var number = _places.Count;
        slot = new Slot(hash, number);
        _places.Add(place);
        if (_places.Count * 2 > _slots.Length)
            Grow();
        return number;
    }

    private bool TryKeep(ReadOnlySpan<byte> text, out Place place)
    {
        place = default;
        if (_chunks.Count == 0 || text.Length >= ChunkBytes - _used)
        {
            if (_chunks.Count == MaxChunks)
                return false;
            _chunks.Add(GC.AllocateUninitializedArray<byte>(_chunks.Count == 0 ? FirstBytes : ChunkBytes));
            _used = 0;
        }

        if (text.Length > _chunks[^1].Length - _used)
            EnlargeFirst(_used + text.Length);
        place = new Place(((_chunks.Count - 1) << ChunkBits) | _used, text.Length);
        text.CopyTo(_chunks[^1].AsSpan(_used));
        _used += text.Length;
        return true;
    }

    /// <summary>Grows the first chunk, which starts small because most histories are short.</summary>
    private void EnlargeFirst(int needed)
    {
        var first = _chunks[0];
        Array.Resize(ref first, (int)BitOperations.RoundUpToPowerOf2((uint)needed));
        _chunks[0] = first;
    }

    private ref Slot Find(Slot[] slots, uint hash, ReadOnlySpan<byte> text)
    {
        var mask = slots.Length - 1;
        var at = (int)hash & mask;
        while (slots[at].Number != None && (slots[at].Hash != hash || !text.SequenceEqual(BytesOf(slots[at].Number))))
            at = (at + 1) & mask;
        return ref slots[at];
    }

    private ReadOnlySpan<byte> BytesOf(int number)
    {
        var place = _places[number];
        return _chunks[place.Begin >> ChunkBits].AsSpan(place.Begin & (ChunkBytes - 1), place.Length);
    }

    private void Grow()
    {
        var grown = NewSlots(_slots.Length * 2);
        var mask = grown.Length - 1;
        foreach (var slot in _slots)
        {
            if (slot.Number == None)
                continue;
            var at = (int)slot.Hash & mask;
            while (grown[at].Number != None)
                at = (at + 1) & mask;
            grown[at] = slot;
        }

        _slots = grown;
    }

    private static Slot[] NewSlots(int count)
    {
        var slots = GC.AllocateUninitializedArray<Slot>(count);
        Array.Fill(slots, new Slot(0, None));
        return slots;
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Slot(uint Hash, int Number);

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Place(int Begin, int Length);
}

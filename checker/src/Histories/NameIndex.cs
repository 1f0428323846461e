using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Maps UTF-8 names to ids without allocating strings.</summary>
internal sealed class NameIndex
{
    public const int Missing = -1;

    private const int FirstSlots = 64;

    private readonly List<byte> _bytes = [];
    private Slot[] _slots = NewSlots(FirstSlots);
    private int _count;

    public int Find(ReadOnlySpan<byte> name)
    {
        var hash = TextHash.Of(name);
        return _slots[FindSlot(_slots, hash, name)].Number;
    }

    /// <summary>Adds a name, which must not already be present.</summary>
    public void Add(ReadOnlySpan<byte> name, int number)
    {
        if (++_count * 2 > _slots.Length)
            Grow();
        var hash = TextHash.Of(name);
        _slots[FindSlot(_slots, hash, name)] = new Slot(hash, _bytes.Count, name.Length, number);
        _bytes.AddRange(name);
    }

    private int FindSlot(Slot[] slots, ulong hash, ReadOnlySpan<byte> name)
    {
        var mask = slots.Length - 1;
        var place = (int)(hash >> 32) & mask;
        while (slots[place].Number != Missing && (slots[place].Hash != hash || !name.SequenceEqual(BytesOf(slots[place]))))
            place = (place + 1) & mask;
        return place;
    }

    private ReadOnlySpan<byte> BytesOf(in Slot slot) => CollectionsMarshal.AsSpan(_bytes).Slice(slot.Begin, slot.Length);

    private void Grow()
    {
        var grown = NewSlots(_slots.Length * 2);
        foreach (ref readonly var slot in _slots.AsSpan())
        {
            if (slot.Number != Missing)
                grown[FindSlot(grown, slot.Hash, BytesOf(slot))] = slot;
        }

        _slots = grown;
    }

    private static Slot[] NewSlots(int count)
    {
        var slots = new Slot[count];
        Array.Fill(slots, new Slot(0, 0, 0, Missing));
        return slots;
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Slot(ulong Hash, int Begin, int Length, int Number);
}

using Elastickv.Jepsen.Checker.Disks.Carving;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>
/// Compares the uses of each nonce in carved files, for runs, lives and <c>audit</c>. Keys are compared by their
/// material, so different ids cannot hide a reuse.
/// </summary>
/// <remarks>
/// Disks are full of copies, and some are cut short, overwritten or have a flipped bit. Damage can only destroy a tag
/// or a value. So a reuse is proven if each of two envelopes has a valid tag, or a value that the other lacks.
/// </remarks>
internal sealed class NonceLedger
{
    /// <summary>The maximum number of nonces recorded. Exceeding it makes the verdict unknown.</summary>
    public const int MaximumNonces = 4_000_000;

    /// <summary>Damage may change envelopes where no checksum shows it, but not this many, and one in ten.</summary>
    private const int ManyChanged = 3, ShareOfChanged = 10;

    private readonly IReadOnlyList<CarvedFile> _files;
    private readonly int _most;

    /// <summary>
    /// A hash table of each nonce's first use, in less than half the memory of a set. Files count from 1 here, so that
    /// a free slot is zero.
    /// </summary>
    private readonly (int File, int Index)[] _first;

    /// <param name="most">How many nonces are kept.</param>
    public NonceLedger(IReadOnlyList<CarvedFile> files, int most = MaximumNonces)
    {
        (_files, _most) = (files, most);
        _first = new (int, int)[(Math.Min(most, files.Sum(file => (long)file.Envelopes.Count)) * 3 / 2) + 1];

        // An envelope that opens is the best witness, so those come first.
        for (var number = 0; number < files.Count; number++)
            AddAll(number, areOpened: true);
        foreach (var (number, file) in files.Index())
        {
            var changed = AddAll(number, areOpened: false);
            var isSystematic = changed.Count >= Math.Max(ManyChanged, file.Envelopes.Count / ShareOfChanged);
            Suspects.AddRange(changed.Where(pair => isSystematic || pair.Second.Envelope.IsWhole));
        }
    }

    /// <summary>The number of distinct nonces that a tag or a value shows to be genuine.</summary>
    public int Count { get; private set; }

    /// <summary>The number of nonces not recorded because the limit was reached.</summary>
    public long Dropped { get; private set; }

    /// <summary>Each proven reuse, with the first use of its nonce.</summary>
    public List<(NonceUse First, NonceUse Second)> Reuses { get; } = [];

    /// <summary>Envelopes that do not open, and differ from their nonce's first use more than by damage.</summary>
    public List<(NonceUse First, NonceUse Second)> Suspects { get; } = [];

    private static bool HasMore(in CarvedEnvelope one, in CarvedEnvelope other)
    {
        if (one.IsOpened)
            return true;

        // A flipped bit in compressed data, or in its flag, moves the values.
        var (isMoved, known) = (one.IsCompressed || other.IsCompressed, other.Values);
        return one.Values.Any(value => !known.Any(same => ReferenceEquals(same.Canary, value.Canary)
            && (isMoved || same.Position == value.Position)));
    }

    /// <returns>The uses that differ from their nonce's first, although nothing proves a reuse.</returns>
    private List<(NonceUse First, NonceUse Second)> AddAll(int file, bool areOpened)
    {
        var changed = new List<(NonceUse First, NonceUse Second)>();
        for (var use = new NonceUse(_files[file], 0); use.Index < use.File.Envelopes.Count;
            use = use with { Index = use.Index + 1 })
        {
            if (use.Envelope.IsOpened == areOpened && Add(file, use) is { } first && !use.Envelope.IsLoose)
                changed.Add((first, use));
        }

        return changed;
    }

    /// <summary>Records a use. Returns the nonce's first use if the two differ, but nothing proves a reuse.</summary>
    private NonceUse? Add(int file, NonceUse use)
    {
        ref readonly var second = ref use.Envelope;
        ref var slot = ref FindSlot(second);
        if (slot.File == 0)
        {
            if (second is { IsOpened: false, Values.IsEmpty: true })
                return null;
            if (Count < _most)
                (slot, Count) = ((file + 1, use.Index), Count + 1);
            else
                Dropped++;
            return null;
        }

        var known = new NonceUse(_files[slot.File - 1], slot.Index);
        ref readonly var first = ref known.Envelope;
        var isCopy = second.IsOpened
            ? first.Tag == second.Tag
            : second.Length > 0 && (first.Tag.First == second.Tag.First || first.Tag.Last == second.Tag.Last);
        if (isCopy)
            return null;
        if (HasMore(first, second) && HasMore(second, first))
        {
            Reuses.Add((known, use));
            return null;
        }

        // A guessed length counts only if it is the first one's. A tag of zeros was never written.
        var hasOtherTag = first.IsOpened && second.Tag != default && (second.IsWhole || second.Length == first.Length);
        return hasOtherTag || first.Head != second.Head ? known : null;
    }

    /// <summary>Returns the slot of an envelope's key and nonce, or the free one that they would get.</summary>
    private ref (int File, int Index) FindSlot(in CarvedEnvelope envelope)
    {
        var (nonce, key) = (envelope.Nonce, envelope.Key.Fingerprint);
        var at = (uint)HashCode.Combine(nonce, (int)key) % _first.Length;
        for (; _first[at] is (var file and > 0, var index); at = (at + 1) % _first.Length)
        {
            ref readonly var known = ref _files[file - 1].Envelopes[index];
            if (known.Nonce == nonce && known.Key.Fingerprint == key)
                break;
        }

        return ref _first[at];
    }
}

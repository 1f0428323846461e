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

    private readonly HashSet<NonceUse> _first = new(new SameNonce());

    /// <param name="most">How many nonces are kept.</param>
    public NonceLedger(IReadOnlyList<CarvedFile> files, int most = MaximumNonces)
    {
        _first.EnsureCapacity(Math.Min(most, files.Select(file => file.Envelopes.Length).DefaultIfEmpty().Max()));

        // An envelope that opens is the best witness, so those come first.
        foreach (var use in files.SelectMany(NonceUse.In).Where(use => use.Envelope.IsOpened))
            Add(use, most);
        foreach (var file in files)
        {
            var changed = new List<(NonceUse First, NonceUse Second)>();
            foreach (var use in NonceUse.In(file).Where(use => !use.Envelope.IsOpened))
            {
                if (Add(use, most) is { } first && !use.Envelope.IsLoose)
                    changed.Add((first, use));
            }

            var isSystematic = changed.Count >= Math.Max(ManyChanged, file.Envelopes.Length / ShareOfChanged);
            Suspects.AddRange(changed.Where(pair => isSystematic || pair.Second.Envelope.IsWhole));
        }
    }

    /// <summary>The number of distinct nonces that a tag or a value shows to be genuine.</summary>
    public int Count => _first.Count;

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

    /// <summary>Records a use. Returns the nonce's first use if the two differ, but nothing proves a reuse.</summary>
    private NonceUse? Add(NonceUse use, int most)
    {
        ref readonly var second = ref use.Envelope;
        if (!_first.TryGetValue(use, out var known))
        {
            if (second is { IsOpened: false, Values.IsEmpty: true })
                return null;
            if (_first.Count < most)
                _first.Add(use);
            else
                Dropped++;
            return null;
        }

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

    private sealed class SameNonce : IEqualityComparer<NonceUse>
    {
        public bool Equals(NonceUse x, NonceUse y) =>
            x.Envelope.Nonce == y.Envelope.Nonce && x.Envelope.Key.Fingerprint == y.Envelope.Key.Fingerprint;

        public int GetHashCode(NonceUse use) => use.Envelope.Nonce.GetHashCode() ^ (int)use.Envelope.Key.Fingerprint;
    }
}

using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>A cache-sized bit set of two-byte prefixes, used to prefilter searches for few patterns.</summary>
internal sealed class PrefixFilter
{
    /// <summary>The maximum number of entries for which the prefix filter is selective enough.</summary>
    public const int FewEntries = 1 << 9;

    private readonly ulong[] _bits = new ulong[(1 << 16) / 64];

    public void Add(ushort beginning) => _bits[beginning >> 6] |= 1UL << beginning;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Has(ushort beginning) => (_bits[beginning >> 6] & (1UL << beginning)) != 0;
}

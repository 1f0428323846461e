using System.Runtime.Intrinsics;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// A direct-mapped cache of recently parsed short nested lists, keyed by their bytes. Most entries, such as bank
/// balances, repeat between reads.
/// </summary>
internal sealed class RecentLists
{
    private const int Bits = 11;
    private const uint Multiplier = 0x9E3779B9;

    /// <summary>The longest list text that is cached, in bytes. Shorter ones are padded with zeros.</summary>
    private static readonly int MaxLength = Vector256<byte>.Count;

    private readonly (Vector256<byte> Text, OperationValue List)[] _recent = new (Vector256<byte> Text, OperationValue List)[1 << Bits];

    /// <summary>Looks up the list at the start of the text in the cache.</summary>
    /// <param name="text">Starts at the opening bracket.</param>
    /// <param name="key">The cache key for <see cref="Keep"/>; zero if the list is too long.</param>
    /// <param name="length">The list's length in bytes.</param>
    public bool TryFind(ReadOnlySpan<byte> text, out Vector256<byte> key, out OperationValue list, out int length)
    {
        (key, list) = (default, default);
        length = text[..Math.Min(text.Length, MaxLength)].IndexOf((byte)']') + 1;
        if (length == 0)
            return false;
        Span<byte> padded = stackalloc byte[MaxLength];
        padded.Clear();
        text[..length].CopyTo(padded);
        key = Vector256.Create<byte>(padded);
        ref var recent = ref _recent[PlaceOf(key)];
        list = recent.List;
        return recent.Text == key;
    }

    /// <param name="key">The key returned by <see cref="TryFind"/>.</param>
    public void Keep(Vector256<byte> key, OperationValue list)
    {
        if (key != default)
            _recent[PlaceOf(key)] = (key, list);
    }

    private static int PlaceOf(Vector256<byte> key)
    {
        var words = key.AsUInt32();
        var mixed = 0u;
        for (var i = 0; i < Vector256<uint>.Count; i++)
            mixed = (mixed ^ words[i]) * Multiplier;
        return (int)(mixed >> (32 - Bits));
    }
}

using System.Numerics;
using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// A fast byte hash whose upper 32 bits are the best mixed. It does not resist deliberate collisions.
/// </summary>
internal static class TextHash
{
    private const ulong Multiplier = 0x9E3779B97F4A7C15;

    public static ulong Of(ReadOnlySpan<byte> text)
    {
        var hash = (ulong)text.Length * Multiplier;
        for (; text.Length >= sizeof(ulong); text = text[sizeof(ulong)..])
            hash = Mix(hash, MemoryMarshal.Read<ulong>(text));
        var tail = 0UL;
        foreach (var one in text)
            tail = (tail << 8) | one;
        return Mix(hash, tail);
    }

    private static ulong Mix(ulong hash, ulong word)
    {
        var mixed = (hash ^ word) * Multiplier;
        return mixed ^ BitOperations.RotateRight(mixed, 29);
    }
}

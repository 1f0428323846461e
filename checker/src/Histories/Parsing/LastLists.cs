using System.Numerics;

namespace Elastickv.Jepsen.Checker.Histories.Parsing;

/// <summary>
/// Caches each process's last parsed list by its text. Completions repeat their arguments and reads often repeat
/// results, so this saves parsing and memory.
/// </summary>
internal sealed class LastLists
{
    /// <summary>The number of cache slots, a power of two. Collisions only cause misses.</summary>
    private const int Places = 64;

    private readonly (byte[] Text, int Length, OperationValue List)[] _last = new (byte[] Text, int Length, OperationValue List)[Places];

    /// <summary>Consumes the list at the current position if it equals the process's cached one.</summary>
    public bool TryRepeat(int process, ReadOnlySpan<byte> text, ref int at, out OperationValue list)
    {
        ref var last = ref _last[process & (Places - 1)];
        list = last.List;
        if (last.Length == 0 || !text[at..].StartsWith(last.Text.AsSpan(0, last.Length)))
            return false;
        at += last.Length;
        return true;
    }

    /// <param name="text">The list's text, including both brackets.</param>
    public void Keep(int process, ReadOnlySpan<byte> text, OperationValue list)
    {
        ref var last = ref _last[process & (Places - 1)];
        if (last.Text is null || last.Text.Length < text.Length)
            last.Text = new byte[BitOperations.RoundUpToPowerOf2((uint)text.Length)];
        text.CopyTo(last.Text);
        (last.Length, last.List) = (text.Length, list);
    }
}

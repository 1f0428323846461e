using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Texts;

/// <summary>
/// An index of the strings that were put or appended. They must be unique and prefix-free, so that each read splits
/// into them unambiguously.
/// </summary>
internal sealed class Pieces
{
    /// <summary>The piece number that stands for the empty text.</summary>
    public const int None = -1;

    private readonly Dictionary<string, int> _writers = new(StringComparer.Ordinal);
    private readonly SortedSet<int> _lengths = [];

    private Pieces()
    {
    }

    /// <summary>Indexes the written strings. Returns null if one is empty, repeated or a prefix of another.</summary>
    public static Pieces? Gather(Partition partition)
    {
        var pieces = new Pieces();
        for (var call = 0; call < partition.Count; call++)
        {
            var full = partition.Full(call);
            if (KeyValueModel.IsGet(full))
                continue;
            var text = KeyValueModel.TextOf(full.Value);
            if (text.Length == 0 || !pieces._writers.TryAdd(text, call))
                return null;
            pieces._lengths.Add(text.Length);
        }

        return pieces.ArePrefixFree() ? pieces : null;
    }

    /// <summary>
    /// Splits a text into the calls that wrote its parts. Returns false if some part was never written.
    /// </summary>
    public bool TrySplit(string text, List<int> writers)
    {
        var lookup = _writers.GetAlternateLookup<ReadOnlySpan<char>>();
        writers.Clear();
        for (var at = 0; at < text.Length;)
        {
            var begin = at;
            foreach (var length in _lengths)
            {
                if (length > text.Length - begin)
                    continue;
                if (!lookup.TryGetValue(text.AsSpan(begin, length), out var writer))
                    continue;
                writers.Add(writer);
                at += length;
                break;
            }

            if (at == begin)
                return false;
        }

        return true;
    }

    private bool ArePrefixFree()
    {
        var inOrder = _writers.Keys.Order(StringComparer.Ordinal).ToArray();
        for (var i = 1; i < inOrder.Length; i++)
        {
            if (inOrder[i].StartsWith(inOrder[i - 1], StringComparison.Ordinal))
                return false;
        }

        return true;
    }
}

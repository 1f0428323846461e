using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;

/// <summary>
/// Scans JSON lists of integers and unescaped strings. Reads of a key repeat the same prefix, so it is matched bytewise
/// against the key's stored list and only new elements are parsed.
/// </summary>
internal sealed class ListScanner(TransactionTable table)
{
    private readonly ListReads _lists = table.Lists;
    private readonly AtomScanner _atoms = new(table.Codes);
    private long[] _values = new long[64];

    /// <summary>The end offset of each scanned element.</summary>
    private int[] _ends = new int[64];

    /// <summary>
    /// Scans and stores a list. Returns false if its syntax is unsupported or the key has too many incompatible lists.
    /// </summary>
    public bool TryRead(int key, ReadOnlySpan<byte> text, ref int at, out ListRead read)
    {
        read = default;
        if (at + 1 >= text.Length || text[at] != '[')
            return false;
        if (text[at + 1] == ']')
        {
            at += 2;
            return true;
        }

        var branch = _lists.FirstOf(key);
        if (branch < 0)
            branch = _lists.Start(key);
        return TryCompare(branch, text, ref at, out read) || TryReadAll(key, text, ref at, out read);
    }

    private bool TryCompare(int number, ReadOnlySpan<byte> text, ref int at, out ListRead read)
    {
        read = default;
        var branch = _lists[number];
        var rest = text[(at + 1)..];
        var common = rest.CommonPrefixLength(branch.Text);
        if (common == rest.Length)
            return false;
        if (rest[common] == ']')
        {
            var count = branch.CountAt(common);
            if (count <= 0)
                return false;
            read = new ListRead(number, count);
            at += common + 2;
            return true;
        }

        if (common < branch.Text.Length || (common > 0 && rest[common] != ','))
            return false;
        var next = at + 1 + common + (common > 0 ? 1 : 0);
        return TryContinue(number, text, next, ref at, out read);
    }

    /// <summary>
    /// Parses the elements that extend a previously stored list, starting at offset <paramref name="next"/>, and
    /// appends them to that list.
    /// </summary>
    private bool TryContinue(int number, ReadOnlySpan<byte> text, int next, ref int at, out ListRead read)
    {
        read = default;
        var branch = _lists[number];
        var end = next;
        if (!TryElements(text, ref end, out var count) || !AgreesBeyondText(branch, _values.AsSpan(0, count)))
            return false;
        for (var i = 0; i < count; i++)
        {
            if (branch.TextCount == branch.Count)
                branch.Add(_values[i]);
            branch.AddText(text[next.._ends[i]]);
            next = _ends[i] + 1;
        }

        read = new ListRead(number, branch.TextCount);
        at = end;
        return true;
    }

    private static bool AgreesBeyondText(ListBranch branch, ReadOnlySpan<long> values)
    {
        var known = branch.Values[branch.TextCount..];
        var common = Math.Min(known.Length, values.Length);
        return known[..common].SequenceEqual(values[..common]);
    }

    private bool TryReadAll(int key, ReadOnlySpan<byte> text, ref int at, out ListRead read)
    {
        read = default;
        var end = at + 1;
        if (!TryElements(text, ref end, out var count) || !_lists.TryAdd(key, _values.AsSpan(0, count), out read))
            return false;
        at = end;
        return true;
    }

    /// <summary>Scans elements into the code buffer, up to the closing bracket.</summary>
    private bool TryElements(ReadOnlySpan<byte> text, ref int at, out int count)
    {
        count = 0;
        while (_atoms.TryScan(text, ref at, out var code) && at < text.Length)
        {
            if (count == _values.Length)
            {
                Array.Resize(ref _values, count * 2);
                Array.Resize(ref _ends, count * 2);
            }

            (_values[count], _ends[count]) = (code, at);
            count++;
            if (text[at++] == ']')
                return true;
            if (text[at - 1] != ',')
                return false;
        }

        return false;
    }
}

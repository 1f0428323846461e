namespace Elastickv.Jepsen.Checker.Histories.Parsing;

/// <summary>Translates name ids from one interning table to another.</summary>
internal sealed class NameTranslation(NameTable from, NameTable to)
{
    private int[] _known = [];

    /// <summary>Returns a name's id in the target table, interning it there on first use.</summary>
    public int Of(int number)
    {
        if (number == NameTable.None)
            return number;
        if (number >= _known.Length)
            Grow();
        ref var known = ref _known[number];
        if (known == NameTable.None)
            known = to.IdOf(from[number]);
        return known;
    }

    private void Grow()
    {
        var begin = _known.Length;
        Array.Resize(ref _known, Math.Max(from.Count, begin * 2));
        _known.AsSpan(begin).Fill(NameTable.None);
    }
}

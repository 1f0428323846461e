namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>
/// The longest list among a key's prefix-compatible reads. Its source text is also kept, so the parser can match later
/// reads by comparing bytes.
/// </summary>
internal sealed class ListBranch(int next)
{
    private long[] _values = [];
    private byte[] _text = [];
    private int[] _ends = [];
    private int _textCount;

    /// <summary>The next branch of the same key, or -1.</summary>
    public int Next => next;

    public int Count { get; private set; }

    public ReadOnlySpan<long> Values => _values.AsSpan(0, Count);

    /// <summary>The comma-separated source text of the leading elements, as far as it is recorded.</summary>
    public ReadOnlySpan<byte> Text => _text.AsSpan(0, _textCount == 0 ? 0 : _ends[_textCount - 1]);

    /// <summary>How many elements <see cref="Text"/> has.</summary>
    public int TextCount => _textCount;

    public void Add(long value)
    {
        if (Count == _values.Length)
            Array.Resize(ref _values, Math.Max(4, Count * 2));
        _values[Count++] = value;
    }

    /// <summary>Appends the source text of the next element.</summary>
    public void AddText(ReadOnlySpan<byte> text)
    {
        var length = Text.Length;
        var begin = length == 0 ? 0 : length + 1;
        if (begin + text.Length > _text.Length)
            Array.Resize(ref _text, Math.Max(16, (begin + text.Length) * 2));
        if (_textCount == _ends.Length)
            Array.Resize(ref _ends, Math.Max(4, _textCount * 2));
        if (begin > 0)
            _text[length] = (byte)',';
        text.CopyTo(_text.AsSpan(begin));
        _ends[_textCount++] = begin + text.Length;
    }

    /// <summary>
    /// Returns the number of elements in a prefix of the source text, or -1 if the prefix ends inside one.
    /// </summary>
    public int CountAt(int textLength)
    {
        var place = Array.BinarySearch(_ends, 0, _textCount, textLength);
        return place < 0 ? -1 : place + 1;
    }
}

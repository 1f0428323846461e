using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// A fast scanner for compact JSON values: null, unsigned integers, unescaped strings and lists of these.
/// </summary>
internal sealed class ValueScanner
{
    private const int MaxDepth = 32;

    /// <summary>The most decimal digits that always fit in a 64-bit integer.</summary>
    private const int MaxDigits = 18;

    private readonly RecentTexts _texts = new();
    private readonly RecentLists _lists = new();
    private readonly List<OperationValue> _items = [];
    private long[] _numbers = new long[64];

    /// <summary>Scans one value. Returns false if the line needs the general parser.</summary>
    public bool TryScan(ReadOnlySpan<byte> text, ref int at, out OperationValue value) => TryScan(text, ref at, MaxDepth, out value);

    private bool TryScan(ReadOnlySpan<byte> text, ref int at, int depth, out OperationValue value)
    {
        value = OperationValue.Nil;
        if (at >= text.Length)
            return false;
        switch (text[at])
        {
            case (byte)'n':
                return Token.TakeNull(text, ref at);
            case (byte)'[':
                return depth == MaxDepth ? TryList(text, ref at, depth - 1, out value) : depth > 0 && TryInnerList(text, ref at, depth - 1, out value);
            case (byte)'"':
                if (!Token.TryText(text, ref at, out var found))
                    return false;
                value = OperationValue.Of(_texts.Get(found));
                return true;
            default:
                if (!Token.TryNumber(text, ref at, out var number))
                    return false;
                value = OperationValue.Of(number);
                return true;
        }
    }

    private bool TryInnerList(ReadOnlySpan<byte> text, ref int at, int depth, out OperationValue value)
    {
        if (_lists.TryFind(text[at..], out var key, out value, out var length))
        {
            at += length;
            return true;
        }

        var begin = at;
        if (!TryList(text, ref at, depth, out value))
            return false;
        // The first closing bracket may have belonged to a string or nested list.
        if (at - begin == length)
            _lists.Keep(key, value);
        return true;
    }

    private bool TryList(ReadOnlySpan<byte> text, ref int at, int depth, out OperationValue value)
    {
        at++;
        if (TryNumbers(text, ref at, out value))
            return true;
        var first = _items.Count;
        var isWhole = Token.Take(text, ref at, (byte)']');
        while (!isWhole)
        {
            if (!TryScan(text, ref at, depth, out var item))
                break;
            _items.Add(item);
            isWhole = Token.Take(text, ref at, (byte)']');
            if (!isWhole && !Token.Take(text, ref at, (byte)','))
                break;
        }

        value = OperationValue.Of(CollectionsMarshal.AsSpan(_items)[first..]);
        _items.RemoveRange(first, _items.Count - first);
        return isWhole;
    }

    /// <summary>Scans the rest of an all-integer list. Returns false, without advancing, for any other list.</summary>
    private bool TryNumbers(ReadOnlySpan<byte> text, ref int at, out OperationValue value)
    {
        value = OperationValue.Nil;
        var rest = text[at..];
        var count = 0;
        for (var i = 0; i < rest.Length; i++)
        {
            var begin = i;
            var number = 0L;
            while (i < rest.Length && (uint)(rest[i] - '0') is var digit and <= 9)
            {
                number = (number * 10) + digit;
                i++;
            }

            if (i == begin || i == rest.Length || i - begin > MaxDigits || (rest[begin] == '0' && i - begin > 1))
                return false;
            if (count == _numbers.Length)
                Array.Resize(ref _numbers, count * 2);
            _numbers[count++] = number;
            if (rest[i] == ']')
            {
                at += i + 1;
                value = OperationValue.OfNumbers(_numbers.AsSpan(0, count).ToArray());
                return true;
            }

            if (rest[i] != ',')
                return false;
        }

        return false;
    }
}

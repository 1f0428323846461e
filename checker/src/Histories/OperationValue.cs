using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text;
using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// The argument or result of an operation: nil, an integer, a string, a literal such as a keyword, or a list of these.
/// Integers are stored unboxed, because histories hold millions.
/// </summary>
public readonly record struct OperationValue
{
    private const long Unordered = 1;

    private static readonly object Number = new();

    private readonly object? _content;
    private readonly long _number;

    private OperationValue(object? content, long number = 0)
    {
        _content = content;
        _number = number;
    }

    /// <summary>No value: a missing key, or an argument that is not known yet.</summary>
    public static OperationValue Nil => default;

    public bool IsNil => _content is null;

    /// <summary>The string or the keyword's name; null for other values.</summary>
    public string? Text => _content as string ?? (_content as Word)?.Name;

    public long? Integer => ReferenceEquals(_content, Number) ? _number : null;

    /// <summary>
    /// The list's items, or null for a non-list. Integer lists are copied, so loops should use <see cref="Count"/> and
    /// the indexer.
    /// </summary>
    public ImmutableArray<OperationValue>? Items => _content switch
    {
        OperationValue[] items => ImmutableCollectionsMarshal.AsImmutableArray(items),
        long[] numbers => [.. numbers.Select(number => Of(number))],
        _ => null,
    };

    /// <summary>The list's length, or -1 for a non-list.</summary>
    public int Count => _content switch
    {
        OperationValue[] items => items.Length,
        long[] numbers => numbers.Length,
        _ => -1,
    };

    /// <summary>The items of an all-integer list; empty for other values.</summary>
    internal ReadOnlySpan<long> Numbers => _content as long[];

    public OperationValue this[int index] => _content switch
    {
        OperationValue[] items => items[index],
        long[] numbers => Of(numbers[index]),
        _ => throw new InvalidOperationException("not a list"),
    };

    /// <summary>Parses a user-typed value: a number, keyword, <c>nil</c>, quoted or bare string, or list.</summary>
    /// <exception cref="FormatException">The text is not a single value.</exception>
    public static OperationValue Parse(string text)
    {
        var reader = new EdnText(Encoding.UTF8.GetBytes(text), new EdnWords());
        var value = reader.Read();
        if (reader.SkipBlank() != 0)
            throw new FormatException("something follows it");
        return value._content is Word { IsKeyword: false, IsJson: false } word ? (word.Text is "null" ? Nil : Of(word.Text)) : value;
    }

    public static implicit operator OperationValue(long number) => Of(number);

    public static OperationValue Of(string text) => new(text);

    internal static OperationValue Of(Word word) => new(word);

    public static OperationValue Of(long number) => new(Number, number);

    public static OperationValue Of(params ReadOnlySpan<OperationValue> items)
    {
        if (items.IsEmpty || items.ContainsAnyExceptNumbers())
            return new OperationValue(items.ToArray());
        var numbers = new long[items.Length];
        for (var i = 0; i < items.Length; i++)
            numbers[i] = items[i]._number;
        return new OperationValue(numbers);
    }

    /// <summary>Creates an integer list, taking ownership of the array.</summary>
    internal static OperationValue OfNumbers(long[] numbers) => numbers.Length == 0 ? new OperationValue(Array.Empty<OperationValue>()) : new OperationValue(numbers);

    /// <summary>Creates a list, taking ownership of the array, which must not consist only of integers.</summary>
    internal static OperationValue OfItems(OperationValue[] items) => new(items);

    public bool Equals(OperationValue other)
    {
        if (ReferenceEquals(_content, other._content))
            return !IsNumber || _number == other._number;
        return _content switch
        {
            string mine => other._content is string theirs && string.Equals(mine, theirs, StringComparison.Ordinal),
            Word mine => mine.Equals(other._content as Word),
            long[] mine => other._content is long[] theirs && mine.AsSpan().SequenceEqual(theirs),
            OperationValue[] mine => other._content is OperationValue[] theirs && mine.AsSpan().SequenceEqual(theirs),
            _ => false,
        };
    }

    public override int GetHashCode()
    {
        if (ReferenceEquals(_content, Number))
            return HashOf(_number);
        switch (_content)
        {
            case null:
                return 0;
            case Word word:
                return ~word.Text.GetHashCode(StringComparison.Ordinal);
            case string text:
                return text.GetHashCode(StringComparison.Ordinal);
        }

        var hash = new HashCode();
        for (var i = 0; i < Count; i++)
            hash.Add(this[i]);
        return hash.ToHashCode();
    }

    public override string ToString() => _content switch
    {
        null => "nil",
        string text => text,
        Word word => word.Text,
        long[] numbers => $"[{string.Join(' ', numbers)}]",
        OperationValue[] items => $"[{string.Join(' ', items)}]",
        _ => _number.ToString(System.Globalization.CultureInfo.InvariantCulture),
    };

    /// <summary>
    /// Whether the value is a literal token, such as a keyword, symbol, boolean or non-integer number.
    /// </summary>
    internal bool IsWord => _content is Word;

    /// <summary>Whether the value was written as a set or a map, so that its order means nothing.</summary>
    internal bool IsUnordered => Count >= 0 && _number == Unordered;

    internal bool IsListOrNil => IsNil || Count >= 0;

    internal bool IsNumber => ReferenceEquals(_content, Number);

    /// <summary>Marks a list as <see cref="IsUnordered"/>. It stays equal to other lists with the same items.</summary>
    internal OperationValue AsUnordered() => new(_content, Unordered);

    // Values are often consecutive numbers: spread them over all bits.
    private static int HashOf(long number) => (int)(((ulong)number * 0x9E3779B97F4A7C15) >> 32);
}

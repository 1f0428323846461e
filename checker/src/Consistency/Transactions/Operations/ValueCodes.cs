using System.Runtime.InteropServices;
using System.Text;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>
/// Encodes keys and values as 64-bit codes, equal for equal values. Most integers are stored inline and other values
/// are interned; the low bits tag the type.
/// </summary>
internal sealed class ValueCodes
{
    public const long Nil = Other;

    private const long MaxNumber = 1L << 62;

    /// <summary>The tag bits for values that are neither inline integers nor <see cref="TextCodes"/> strings.</summary>
    private const long Other = 0b01;

    private const long PlainText = 0b11;

    private readonly TextCodes _texts = new();
    private readonly Dictionary<OperationValue, long> _codes = new() { [OperationValue.Nil] = Nil };
    private readonly List<OperationValue> _others = [OperationValue.Nil];
    private byte[] _ascii = new byte[64];

    public long this[OperationValue value] =>
        value.Integer is >= -MaxNumber and < MaxNumber ? OfSmall(value.Integer.Value)
        : value.Text is { } text && !value.IsWord && Ascii.IsValid(text) ? OfText(BytesOf(text))
        : OfOther(value);

    /// <summary>Encodes an integer of at most 62 bits inline.</summary>
    public static long OfSmall(long number) => number << 1;

    /// <param name="text">Must be ASCII.</param>
    public long OfText(ReadOnlySpan<byte> text) =>
        _texts.Of(text) is var number && number != TextCodes.None ? ((long)number << 2) | PlainText : OfOther(OperationValue.Of(Encoding.ASCII.GetString(text)));

    public OperationValue ValueOf(long code) =>
        (code & 1) == 0 ? OperationValue.Of(code >> 1)
        : (code & PlainText) == PlainText ? OperationValue.Of(_texts[(int)(code >> 2)])
        : _others[(int)(code >> 2)];

    private ReadOnlySpan<byte> BytesOf(string text)
    {
        if (text.Length > _ascii.Length)
            _ascii = new byte[text.Length * 2];
        return _ascii.AsSpan(0, Encoding.ASCII.GetBytes(text, _ascii));
    }

    private long OfOther(OperationValue value)
    {
        ref var code = ref CollectionsMarshal.GetValueRefOrAddDefault(_codes, value, out var isKnown);
        if (isKnown)
            return code;
        code = ((long)_others.Count << 2) | Other;
        _others.Add(value);
        return code;
    }
}

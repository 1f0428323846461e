using System.Buffers;
using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Histories.Edn;

/// <summary>
/// Parses the subset of EDN that Jepsen histories use, including comments, discards and metadata. Sets become lists,
/// maps become lists of pairs, and tags are dropped.
/// </summary>
/// <param name="words">Interns keywords and symbols.</param>
internal ref struct EdnText(ReadOnlySpan<byte> text, EdnWords words)
{
    private const int MaxDepth = 64;
    private const byte End = 0;
    private static readonly SearchValues<byte> Delimiters = SearchValues.Create(" \t\r\n\f,;\"()[]{}^\0"u8);
    private readonly ReadOnlySpan<byte> _text = text;
    private int _at;
    private int _depth;

    /// <summary>Skips whitespace, comments and discarded forms. Returns the next byte, or 0 at the end.</summary>
    /// <exception cref="FormatException">A discard has no form, or the text contains a zero byte.</exception>
    public byte SkipBlank()
    {
        while (_at < _text.Length)
        {
            var next = _text[_at];
            if (next is (byte)' ' or (byte)',' or (byte)'\n' or (byte)'\r' or (byte)'\t' or (byte)'\f')
                _at++;
            else if (next == ';')
                SkipLine();
            else if (next == '#' && _at + 1 < _text.Length && _text[_at + 1] == '_')
                Discard();
            else if (next == End)
                throw new FormatException("an unexpected zero byte");
            else
                return next;
        }

        return End;
    }

    public void Take() => _at++;

    /// <exception cref="FormatException">The text is not valid EDN.</exception>
    public OperationValue Read()
    {
        if (++_depth > MaxDepth)
            throw new FormatException($"values are nested more than {MaxDepth} deep");
        var first = SkipBlank();
        var value = first switch
        {
            End => throw new FormatException("the text ends in the middle of a value"),
            (byte)'[' => ReadItems((byte)']'),
            (byte)'(' => ReadItems((byte)')'),
            (byte)'{' => ReadMap().AsUnordered(),
            (byte)'"' => OperationValue.Of(ReadString()),
            (byte)'\\' => ReadCharacter(),
            (byte)'#' => ReadDispatch(),
            (byte)'^' => ReadAfterMetadata(),
            (byte)')' or (byte)']' or (byte)'}' => throw new FormatException($"an unexpected {(char)first}"),
            _ => ReadAtom(),
        };
        _depth--;
        return value;
    }

    /// <summary>Reads a value. One that is not EDN is skipped and counts as nil.</summary>
    /// <param name="failure">Is set to the reason if the value was skipped.</param>
    public OperationValue ReadOrSkip(ref FormatException? failure)
    {
        var (at, depth) = (_at, _depth);
        try
        {
            return Read();
        }
        catch (FormatException e)
        {
            (_at, _depth, failure) = (at, depth, e);
            if (!TrySkip())
                throw;
            return OperationValue.Nil;
        }
    }

    /// <summary>Takes the next form without interpreting it, and returns its text.</summary>
    /// <exception cref="FormatException">The text ends before the form does.</exception>
    public ReadOnlySpan<byte> Skip()
    {
        SkipBlank();
        var form = _text.Slice(_at, ClojureForms.LengthOf(_text[_at..]));
        _at += form.Length;
        return form;
    }

    /// <summary>Reads a token up to the next delimiter.</summary>
    public ReadOnlySpan<byte> ReadWord()
    {
        var rest = _text[_at..];
        var length = rest.IndexOfAny(Delimiters);
        if (length < 0)
            length = rest.Length;
        _at += length;
        return rest[..length];
    }

    private bool TrySkip()
    {
        try
        {
            Skip();
            return true;
        }
        catch (FormatException)
        {
            return false;
        }
    }

    private void SkipLine()
    {
        var length = _text[_at..].IndexOf((byte)'\n');
        _at = length < 0 ? _text.Length : _at + length;
    }

    /// <summary>Skips <c>#_</c> and the form after it. Stacked discards skip one form each.</summary>
    private void Discard()
    {
        _at += 2;
        Read();
    }

    private OperationValue ReadItems(byte end)
    {
        _at++;
        var first = words.Items.Count;
        while (!TakeEnd(end))
            words.Items.Add(Read());
        var items = OperationValue.Of(CollectionsMarshal.AsSpan(words.Items)[first..]);
        words.Items.RemoveRange(first, words.Items.Count - first);
        return items;
    }

    private OperationValue ReadMap()
    {
        _at++;
        var first = words.Items.Count;
        while (!TakeEnd((byte)'}'))
        {
            var key = Read();
            if (SkipBlank() == '}')
                throw new FormatException("a map has a key without a value");
            words.Items.Add(OperationValue.Of(key, Read()));
        }

        var pairs = OperationValue.Of(CollectionsMarshal.AsSpan(words.Items)[first..]);
        words.Items.RemoveRange(first, words.Items.Count - first);
        return pairs;
    }

    private bool TakeEnd(byte end)
    {
        var next = SkipBlank();
        if (next == End)
            throw new FormatException($"the text ends before a {(char)end}");
        if (next != end)
            return false;
        _at++;
        return true;
    }

    private string ReadString()
    {
        var rest = _text[++_at..];
        var length = rest.IndexOfAny((byte)'"', (byte)'\\');
        if (length >= 0 && rest[length] == '"')
        {
            _at += length + 1;
            return words.Names.Get(rest[..length]);
        }

        while (length >= 0 && rest[length] == '\\')
        {
            var next = length + 2 < rest.Length ? rest[(length + 2)..].IndexOfAny((byte)'"', (byte)'\\') : -1;
            length = next < 0 ? -1 : length + 2 + next;
        }

        if (length < 0)
            throw new FormatException("the text ends in the middle of a string");
        _at += length + 1;
        return EdnStrings.Unescape(rest[..length]);
    }

    private OperationValue ReadCharacter()
    {
        var begin = _at;
        _at += 2;
        if (_at > _text.Length)
            throw new FormatException("the text ends in the middle of a character");
        ReadWord();
        return OperationValue.Of(words.Get(_text[begin.._at]));
    }

    private OperationValue ReadDispatch()
    {
        _at++;
        switch (_at < _text.Length ? _text[_at] : End)
        {
            case (byte)'{':
                return ReadItems((byte)'}').AsUnordered();
            case (byte)'"':
                return OperationValue.Of(words.Names.Get(Skip()[1..^1]));
            case (byte)'\'' or (byte)'<':
                _at--;
                return OperationValue.Of(words.Get(Skip()));
            case (byte)'#':
                _at++;
                return OperationValue.Of(words.Get(ReadWord()));
            default:
                ReadWord();
                return Read();
        }
    }

    private OperationValue ReadAfterMetadata()
    {
        _at++;
        Read();
        return Read();
    }

    private OperationValue ReadAtom()
    {
        var word = ReadWord();
        if (EdnNumber.TryPlain(word, out var number))
            return OperationValue.Of(number);
        if (word.SequenceEqual(":"u8))
            throw new FormatException("a colon without a name");
        if (word.SequenceEqual("nil"u8))
            return OperationValue.Nil;
        var digit = word[0] is (byte)'-' or (byte)'+' && word.Length > 1 ? word[1] : word[0];
        return digit is >= (byte)'0' and <= (byte)'9' ? EdnNumber.Read(word) : OperationValue.Of(words.Get(word));
    }
}

using System.Buffers;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>
/// A stream that rewrites EDN maps or JSON objects to one per line, whatever their layout, and strips an enclosing
/// vector, list or array. Line numbers are preserved unless two forms share a line.
/// </summary>
/// <param name="source">The input, which is disposed with this stream.</param>
/// <param name="name">The name used in error messages.</param>
/// <param name="isEdn">Whether it is EDN, which has comments and discards, and not JSON.</param>
internal sealed class FormLines(Stream source, string name, bool isEdn) : ReadOnlyStream
{
    private const int BufferSize = 1 << 17;
    private static readonly SearchValues<byte> InForm = SearchValues.Create("{}\"\\;\n"u8);
    private readonly byte[] _read = new byte[BufferSize];
    private readonly ArrayBufferWriter<byte> _written = new(BufferSize);
    private readonly Stack<byte> _brackets = new();
    private int _taken;
    private long _line = 1;

    /// <summary>How many line feeds are still to be written, so that later lines keep their numbers.</summary>
    private int _pendingLineFeeds;
    private int _depth;
    private int _discards;
    private bool _isDropped;
    private bool _inString;
    private bool _inComment;
    private bool _isEscaped;
    private bool _afterHash;
    private bool _endsForm;
    private bool _isOver;

    public override int Read(Span<byte> buffer)
    {
        while (_taken == _written.WrittenCount && !_isOver)
        {
            _written.ResetWrittenCount();
            _taken = 0;
            var length = source.Read(_read);
            if (length == 0)
                Finish();
            else
                Split(_read.AsSpan(0, length));
        }

        var count = Math.Min(buffer.Length, _written.WrittenCount - _taken);
        _written.WrittenSpan.Slice(_taken, count).CopyTo(buffer);
        _taken += count;
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            source.Dispose();
        base.Dispose(disposing);
    }

    private void Split(ReadOnlySpan<byte> text)
    {
        while (!text.IsEmpty)
        {
            if (_isEscaped)
                text = Escaped(text);
            else if (_inComment)
                text = Comment(text);
            else if (_inString)
                text = String(text);
            else if (_depth > 0)
                text = Form(text);
            else
                text = Between(text);
        }
    }

    private ReadOnlySpan<byte> Escaped(ReadOnlySpan<byte> text)
    {
        _isEscaped = false;
        Put(text[..1]);
        return text[1..];
    }

    private ReadOnlySpan<byte> Comment(ReadOnlySpan<byte> text)
    {
        var end = text.IndexOf((byte)'\n');
        _inComment = end < 0;
        return end < 0 ? default : text[end..];
    }

    private ReadOnlySpan<byte> String(ReadOnlySpan<byte> text)
    {
        var end = text.IndexOfAny((byte)'"', (byte)'\\', (byte)'\n');
        Put(end < 0 ? text : text[..end]);
        if (end < 0)
            return default;
        switch (text[end])
        {
            case (byte)'\n':
                Put("\\n"u8);
                Count();
                break;
            case (byte)'"':
                _inString = false;
                Put("\""u8);
                break;
            default:
                _isEscaped = true;
                Put("\\"u8);
                break;
        }

        return text[(end + 1)..];
    }

    private ReadOnlySpan<byte> Form(ReadOnlySpan<byte> text)
    {
        var end = text.IndexOfAny(InForm);
        var found = end < 0 ? default : text[end];

        // Java prints an array as [Ljava.lang.String;@1b6d3586, which starts no comment.
        var isComment = found == ';' && isEdn && !text[end..].StartsWith(";@"u8);
        var isPlain = end >= 0 && found != '\n' && !isComment;
        Put(end < 0 ? text : text[..(isPlain ? end + 1 : end)]);
        if (end < 0)
            return default;
        if (isComment)
        {
            _inComment = true;
            return text[end..];
        }

        if (found == '\n')
            Put(" "u8);
        _depth += found == '{' ? 1 : found == '}' ? -1 : 0;
        _inString = found == '"';
        _isEscaped = found == '\\';
        if (found == '\n')
            Count();
        if (_depth == 0)
            (_endsForm, _isDropped) = (true, false);
        return text[(end + 1)..];
    }

    /// <summary>
    /// Handles one byte between forms: skips separators and outer brackets, and passes tags and anything unexpected to
    /// the parser.
    /// </summary>
    private ReadOnlySpan<byte> Between(ReadOnlySpan<byte> text)
    {
        var next = text[0];
        if (_afterHash && next == '_')
        {
            (_afterHash, _discards) = (false, _discards + 1);
            return text[1..];
        }

        if (_afterHash)
            Loose("#"u8);
        _afterHash = isEdn && next == '#';
        if (next == '\n')
            EndLine();
        else if (next == ';' && isEdn)
            _inComment = true;
        else if (next == '{')
            Begin();
        else if (!_afterHash && next is not ((byte)' ' or (byte)',' or (byte)'\t' or (byte)'\r') && !IsBracket(next))
            Loose(text[..1]);
        return text[1..];
    }

    private bool IsBracket(byte next)
    {
        if (_brackets.Count == 0 && (next == '[' || (next == '(' && isEdn)))
        {
            _brackets.Push(next == '[' ? (byte)']' : (byte)')');
            return true;
        }

        return _brackets.TryPeek(out var end) && next == end && _brackets.TryPop(out _);
    }

    private void Begin()
    {
        if (_endsForm)
            Put("\n"u8);
        _endsForm = false;
        _depth = 1;
        _isDropped = _discards > 0;
        _discards -= _isDropped ? 1 : 0;
        Put("{"u8);
    }

    private void Loose(ReadOnlySpan<byte> text)
    {
        if (_endsForm)
            Put("\n"u8);
        _endsForm = false;
        Put(text);
    }

    private void EndLine()
    {
        _line++;
        for (; _pendingLineFeeds >= 0; _pendingLineFeeds--)
            Put("\n"u8);
        _pendingLineFeeds = 0;
        _endsForm = false;
    }

    private void Count()
    {
        _line++;
        _pendingLineFeeds++;
    }

    private void Finish()
    {
        _isOver = true;
        if (_depth > 0 || _inString || _brackets.Count == 0)
            return;
        if (isEdn)
            throw new MalformedInputException(name, _line, "the history ends before its closing bracket");

        // An unclosed array was truncated, so emit a truncated last line.
        Put("\n{"u8);
    }

    private void Put(ReadOnlySpan<byte> text)
    {
        if (!_isDropped)
            _written.Write(text);
    }
}

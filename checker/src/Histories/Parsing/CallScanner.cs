using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories.Parsing;

/// <summary>
/// A fast scanner that turns lines in <see cref="HistoryWriter"/>'s format into events with interned names. Like
/// <see cref="OperationScanner"/>, it accepts no whitespace, escapes or unknown properties, and leaves other lines to
/// the general parser.
/// </summary>
internal sealed class CallScanner(CallNames names)
{
    private const int NotYet = -1;

    private readonly ValueScanner _values = new();
    private readonly LastLists _lists = new();

    /// <summary>
    /// Scans one line. Returns false if it needs the general parser, in which case the output must be discarded.
    /// </summary>
    public bool TryScan(ReadOnlySpan<byte> text, ref CallEvent found)
    {
        found = new CallEvent { Index = Operation.Unnumbered, Process = NotYet, Function = NotYet, Key = NameTable.None, Node = NameTable.None };
        var hasType = false;
        var at = 0;
        if (!Token.Take(text, ref at, (byte)'{'))
            return false;
        do
        {
            if (!TryField(text, ref at, ref found, ref hasType))
                return false;
        }
        while (Token.Take(text, ref at, (byte)','));
        return Token.Take(text, ref at, (byte)'}') && at == text.Length && hasType && found.Process >= 0 && found.Function >= 0;
    }

    private bool TryField(ReadOnlySpan<byte> text, ref int at, ref CallEvent found, ref bool hasType)
    {
        if (Skip(text, ref at, "\"index\":"u8))
            return Token.TryNumber(text, ref at, out found.Index);
        if (Skip(text, ref at, "\"time\":"u8))
            return Token.TryNumber(text, ref at, out found.Time);
        if (Skip(text, ref at, "\"process\":"u8))
            return TryProcess(text, ref at, ref found.Process);
        if (Skip(text, ref at, "\"type\":"u8))
            return hasType = TryType(text, ref at, ref found.Type);
        if (Skip(text, ref at, "\"f\":"u8))
            return TryName(text, ref at, names.Functions, ref found.Function);
        if (Skip(text, ref at, "\"key\":"u8))
            return TryKey(text, ref at, ref found.Key);
        if (Skip(text, ref at, "\"value\":"u8))
            return TryValue(text, ref at, found.Process, out found.Value);
        if (Skip(text, ref at, "\"node\":"u8))
            return TryName(text, ref at, names.Nodes, ref found.Node);
        return Skip(text, ref at, "\"error\":"u8) && (Token.TryText(text, ref at, out _) || Token.TakeNull(text, ref at));
    }

    private bool TryValue(ReadOnlySpan<byte> text, ref int at, int process, out OperationValue value)
    {
        if (at < text.Length && text[at] != '[')
            return _values.TryScan(text, ref at, out value);
        if (_lists.TryRepeat(process, text, ref at, out value))
            return true;
        var begin = at;
        if (!_values.TryScan(text, ref at, out value))
            return false;
        _lists.Keep(process, text[begin..at], value);
        return true;
    }

    private static bool TryProcess(ReadOnlySpan<byte> text, ref int at, ref int process)
    {
        if (!Token.TryNumber(text, ref at, out var number) || number > int.MaxValue)
            return false;
        process = (int)number;
        return true;
    }

    private static bool TryType(ReadOnlySpan<byte> text, ref int at, ref OperationType type)
    {
        if (Skip(text, ref at, "\"invoke\""u8))
            type = OperationType.Invoke;
        else if (Skip(text, ref at, "\"ok\""u8))
            type = OperationType.Ok;
        else if (Skip(text, ref at, "\"fail\""u8))
            type = OperationType.Fail;
        else if (Skip(text, ref at, "\"info\""u8))
            type = OperationType.Info;
        else
            return false;
        return true;
    }

    private bool TryKey(ReadOnlySpan<byte> text, ref int at, ref int number)
    {
        if (!Token.TryText(text, ref at, out var name))
            return Token.TakeNull(text, ref at);
        if (!KeyText.IsSurelyPlain(name))
            return false;
        number = names.Keys.IdOf(name);
        return true;
    }

    private static bool TryName(ReadOnlySpan<byte> text, ref int at, NameTable table, ref int number)
    {
        if (!Token.TryText(text, ref at, out var name))
            return Token.TakeNull(text, ref at);
        number = table.IdOf(name);
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool Skip(ReadOnlySpan<byte> text, ref int at, ReadOnlySpan<byte> expected)
    {
        if (!text[at..].StartsWith(expected))
            return false;
        at += expected.Length;
        return true;
    }
}

using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;

/// <summary>
/// A fast scanner for transaction lines in <see cref="HistoryWriter"/>'s format, with no allocation per line. Like
/// <see cref="OperationScanner"/>, it accepts no whitespace, escapes or unknown properties, and the type must precede
/// the value. Other lines go to the general parser.
/// </summary>
internal sealed class TransactionScanner(TransactionTable table)
{
    private readonly Utf8Names _names = new();
    private readonly List<Step> _steps = [];
    private readonly AtomScanner _atoms = new(table.Codes);
    private readonly ListScanner _lists = new(table);

    /// <summary>The steps of the last line.</summary>
    public ReadOnlySpan<Step> Steps => CollectionsMarshal.AsSpan(_steps);

    /// <summary>
    /// Scans one line. Returns false if it needs the general parser, in which case the output must be discarded.
    /// </summary>
    public bool TryScan(ReadOnlySpan<byte> text, ref ScannedLine line)
    {
        var at = 0;
        _steps.Clear();

        // Lists are stored during the scan, so reject truncated lines first.
        if (!text.EndsWith((byte)'}') || !Token.Take(text, ref at, (byte)'{'))
            return false;
        do
        {
            if (!Token.TryText(text, ref at, out var name) || !Token.Take(text, ref at, (byte)':') || !TryField(name, text, ref at, ref line))
                return false;
        }
        while (Token.Take(text, ref at, (byte)','));
        return Token.Take(text, ref at, (byte)'}') && at == text.Length;
    }

    private bool TryField(ReadOnlySpan<byte> name, ReadOnlySpan<byte> text, ref int at, ref ScannedLine line)
    {
        if (name.SequenceEqual("value"u8))
            return line.Type is { } type && (line.HasValue = TryTransaction(text, ref at, type));
        if (name.SequenceEqual("index"u8))
            return Token.TryNumber(text, ref at, out line.Index);
        if (name.SequenceEqual("time"u8))
            return Token.TryNumber(text, ref at, out line.Time);
        if (name.SequenceEqual("process"u8))
            return Token.TryNumber(text, ref at, out line.Process) && line.Process <= int.MaxValue;
        if (name.SequenceEqual("type"u8))
            return TryType(text, ref at, ref line.Type);
        if (name.SequenceEqual("f"u8) || name.SequenceEqual("error"u8))
            return Token.TryText(text, ref at, out _) || Token.TakeNull(text, ref at);
        if (!name.SequenceEqual("node"u8) || !Token.TryText(text, ref at, out var node))
            return false;
        line.Node = _names.Get(node);
        return true;
    }

    private static bool TryType(ReadOnlySpan<byte> text, ref int at, ref OperationType? type)
    {
        if (!Token.TryText(text, ref at, out var found))
            return false;
        type = OperationTypeName.Parse(found);
        return true;
    }

    private bool TryTransaction(ReadOnlySpan<byte> text, ref int at, OperationType type)
    {
        if (!Token.Take(text, ref at, (byte)'['))
            return false;
        if (Token.Take(text, ref at, (byte)']'))
            return true;
        do
        {
            if (!TryStep(text, ref at, type))
                return false;
        }
        while (Token.Take(text, ref at, (byte)','));
        return Token.Take(text, ref at, (byte)']');
    }

    private bool TryStep(ReadOnlySpan<byte> text, ref int at, OperationType type)
    {
        if (!Token.Take(text, ref at, (byte)'[') || !Token.TryText(text, ref at, out var name) || !Token.Take(text, ref at, (byte)',')
            || !TryAtom(text, ref at, out var code) || code == ValueCodes.Nil || !Token.Take(text, ref at, (byte)','))
            return false;
        var step = new Step { Key = table.Keys.OfCode(code) };
        if (name.SequenceEqual("r"u8) || name.SequenceEqual("read"u8))
        {
            if (!TryRead(text, ref at, type, ref step))
                return false;
        }
        else
        {
            step.Kind = StepKind.Write;
            if (!IsWrite(name) || !TryAtom(text, ref at, out step.Value) || step.Value == ValueCodes.Nil)
                return false;
        }

        _steps.Add(step);
        return Token.Take(text, ref at, (byte)']');
    }

    private bool TryRead(ReadOnlySpan<byte> text, ref int at, OperationType type, ref Step step)
    {
        if (type != OperationType.Ok)
        {
            step.Kind = StepKind.UnknownRead;
            return Token.TakeNull(text, ref at);
        }

        step.Kind = StepKind.Read;
        if (table.Model == TransactionModel.RwRegister)
            return TryAtom(text, ref at, out step.Value);
        if (Token.TakeNull(text, ref at))
            return true;
        if (!_lists.TryRead(step.Key, text, ref at, out var read))
            return false;
        step.Value = read.Pack();
        return true;
    }

    private bool IsWrite(ReadOnlySpan<byte> name) =>
        table.Model == TransactionModel.ListAppend ? name.SequenceEqual("append"u8) : name.SequenceEqual("w"u8) || name.SequenceEqual("write"u8);

    /// <summary>Scans an integer, string or null into a value code.</summary>
    private bool TryAtom(ReadOnlySpan<byte> text, ref int at, out long code)
    {
        if (_atoms.TryScan(text, ref at, out code))
            return true;
        code = ValueCodes.Nil;
        return Token.TakeNull(text, ref at);
    }
}

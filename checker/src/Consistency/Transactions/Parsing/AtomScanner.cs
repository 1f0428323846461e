using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;

/// <summary>Scans JSON integers and unescaped strings into value codes.</summary>
internal sealed class AtomScanner(ValueCodes codes)
{
    /// <summary>Scans an integer or unescaped string. Returns false, without advancing, for anything else.</summary>
    public bool TryScan(ReadOnlySpan<byte> text, ref int at, out long code)
    {
        if (Token.TryText(text, ref at, out var found))
        {
            code = codes.OfText(found);
            return true;
        }

        var isNumber = Token.TryNumber(text, ref at, out var number);
        code = ValueCodes.OfSmall(number);
        return isNumber;
    }
}

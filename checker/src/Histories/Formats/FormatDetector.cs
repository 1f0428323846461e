namespace Elastickv.Jepsen.Checker.Histories.Formats;

internal static class FormatDetector
{
    /// <summary>The number of leading bytes used for format detection.</summary>
    public const int LookaheadBytes = 1 << 12;

    public static HistoryFormat Detect(ReadOnlySpan<byte> beginning)
    {
        var text = SkipBlank(beginning);
        var inArray = text.StartsWith("["u8);
        if (inArray)
            text = SkipBlank(text[1..]);
        if (text.StartsWith("{"u8))
            return SkipBlank(text[1..]).StartsWith("\""u8) ? HistoryFormat.JsonLines : HistoryFormat.Edn;
        if (inArray || (!text.IsEmpty && (text[0] is (byte)'(' or (byte)';' or (byte)'#')))
            return HistoryFormat.Edn;
        return beginning.IndexOf(":invoke"u8) >= 0 || beginning.IndexOf("jepsen"u8) >= 0 ? HistoryFormat.JepsenLog : HistoryFormat.JsonLines;
    }

    public static ReadOnlyMemory<byte> StripByteOrderMark(ReadOnlyMemory<byte> beginning) => beginning.Span.StartsWith("\uFEFF"u8) ? beginning["\uFEFF"u8.Length..] : beginning;

    /// <summary>Checks whether the first line is a whole JSON object, which indicates one object per line.</summary>
    public static bool HasObjectPerLine(ReadOnlySpan<byte> beginning)
    {
        var text = SkipBlank(beginning);
        var end = text.IndexOf((byte)'\n');
        return end >= 0 && text.StartsWith("{"u8) && text[..end].TrimEnd(" \t\r"u8).EndsWith("}"u8);
    }

    private static ReadOnlySpan<byte> SkipBlank(ReadOnlySpan<byte> text) => text.TrimStart(" \t\r\n,"u8);
}

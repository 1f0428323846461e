using System.Buffers;
using System.Text;
using System.Text.Unicode;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Creates extra markers for encodings of a text value that the scan's decoders miss: non-ASCII text in Latin-1, in
/// UTF-16 or quoted, and URL form encoding that changes only spaces.
/// </summary>
internal static class Spellings
{
    private const int LastLatin = 0xFF;

    private static readonly SearchValues<byte> PlainInForms =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.~* "u8);

    private static readonly (string Name, Func<string, string> Quote)[] Quotings =
    [
        ("CSV quoting", text => text.Replace("\"", "\"\"", StringComparison.Ordinal)),
        ("SQL quoting", text => text.Replace("'", "''", StringComparison.Ordinal)),
        ("backslash escapes", text => text.Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal)
            .Replace("\n", "\\n", StringComparison.Ordinal)),
    ];

    /// <summary>Returns a marker for each alternative encoding of a canary. Most values have none.</summary>
    public static IEnumerable<Marker> Of(Canary canary)
    {
        var value = canary.Value.Span;
        if (Ascii.IsValid(value))
        {
            return value.Contains((byte)' ') && !value.ContainsAnyExcept(PlainInForms)
                ? KeepDistinctive(Quoted(canary, "percent encoding", Encoding.ASCII.GetString(value).Replace(' ', '+')))
                : [];
        }

        if (!Utf8.IsValid(value))
            return [];
        var text = Encoding.UTF8.GetString(value);
        if (text.All(character => character <= LastLatin))
            return KeepDistinctive([Spelled(canary, "Latin-1", Encoding.Latin1.GetBytes(text))]);
        return KeepDistinctive(
        [
            Spelled(canary, "UTF-16", Encoding.Unicode.GetBytes(text)),
            Spelled(canary, "UTF-16", Encoding.BigEndianUnicode.GetBytes(text)),
            .. Quotings.SelectMany(quoting => Quoted(canary, quoting.Name, quoting.Quote(text))),
        ]);
    }

    /// <summary>
    /// Returns a search pattern for a canary's quoted form, unless the search for the raw value would find it too.
    /// </summary>
    private static Marker[] Quoted(Canary canary, string name, string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var needle = canary.Value.Span[..Math.Min(canary.Value.Length, NeedleIndex.MaximumNeedle)];
        return bytes.AsSpan().IndexOf(needle) >= 0 ? [] : [Spelled(canary, name, bytes) with { IsQuoted = true }];
    }

    private static Marker Spelled(Canary canary, string name, byte[] bytes) =>
        new(bytes, canary, Secret: null) { Spelling = name };

    private static IEnumerable<Marker> KeepDistinctive(Marker[] markers) =>
        markers.Where(marker => marker.Value.Length >= NeedleIndex.MinimumNeedle && DistinctiveValue.Is(marker.Value.Span));
}

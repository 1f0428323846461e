using System.Text;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Rows;

/// <summary>Samples the rows under an unknown key prefix, to suggest an inventory entry for them.</summary>
internal sealed partial class RowSample(string prefix, bool hasVersions)
{
    private readonly List<RowLayout> _candidates = Inventory.Shipped.Layouts.FindAll(
        layout => layout.HasVersions && layout.Type != RowLayout.PlainStream);

    /// <summary>The size of the sampled rows. Used only for metadata rows, which have no MVCC versions.</summary>
    public MetadataSize Size { get; } = new();

    /// <summary>
    /// Returns a row key's prefix from the format inventory, or guesses it. A guess usually ends at the second
    /// <c>|</c>, but continues while a known prefix starts with it.
    /// </summary>
    public static string FindPrefix(string key)
    {
        if (RowKey.Parse(key).Layout is { } layout)
            return layout.Prefix;
        var registry = Inventory.Shipped.Layouts.Find(one => one.Family == RowFamily.Registry)!.Prefix;
        if (key.StartsWith(registry + RowLayout.NoKey, StringComparison.Ordinal))
            return registry + RowLayout.NoKey;
        var prefix = "";
        foreach (var (place, word) in Segments().Matches(key).Index())
        {
            var isOpen =
                Inventory.Current.Layouts.Exists(one => one.Prefix.StartsWith(prefix, StringComparison.Ordinal));
            if (!isOpen && (place > 1 || word.Value[^1] != '|' || word.Value.Any(char.IsAsciiDigit)))
                break;
            prefix += word.Value;
        }

        return prefix.Length > 0 ? prefix : key[..Math.Min(1, key.Length)];
    }

    /// <summary>Whether a live row has the key and the value that a layout demands.</summary>
    public static bool Fits(RowLayout layout, string rest, ReadOnlySpan<byte> value) =>
        (layout.Model.ValueBytes is [] || layout.Model.ValueBytes.Contains(value.Length)
            || (layout.Family == RowFamily.Header && value.Length > layout.Model.ValueBytes[^1]))
        && (layout.Family != RowFamily.RedisString || value is [0xFF, _, _, ..])
        && (layout.Shape, new RowKey(layout.Prefix + rest, layout).Split()) switch
        {
            (KeyShape.Unstated, _) => true,
            (KeyShape.Whole, _) => rest is not ['\0', '\0', _, _, _, ..],
            (KeyShape.Sized, var (_, part)) =>
                rest is ['\0', '\0', _, _, ..] && (layout.Family != RowFamily.Header || part.Length == 0),
            (KeyShape.Numbered, var (_, part)) => part is ['\x7f' or '\x80', ..],
            (_, var (owner, _)) => owner.Length > 0,
        };

    public void AddValue(string key, ReadOnlySpan<byte> value)
    {
        for (var at = _candidates.Count - 1; at >= 0; at--)
        {
            if (!Fits(_candidates[at], key[prefix.Length..], value))
                _candidates.RemoveAt(at);
        }
    }

    /// <summary>
    /// Suggests a format inventory entry for an unknown row key prefix. Suggests a rename if the rows fit an unused
    /// layout with a similar name.
    /// </summary>
    /// <param name="used">The listed prefixes that have live rows.</param>
    public Unlisted Describe(HashSet<string> used)
    {
        var (what, line) = ($"the row prefix {PrintableText.Of(prefix)}", new InventoryLine(Topic.Row, [prefix]));
        if (!hasVersions)
            return Size.Describe(what, line with { Is = InventoryLine.Metadata });
        var words = SplitWords(prefix);
        var renamed =
            from layout in _candidates
            let shared = SplitWords(layout.Prefix).Intersect(words, StringComparer.Ordinal).Count()
            let isTelling = !layout.Model.ValueBytes.IsEmpty || layout.Family >= RowFamily.RedisString
            where !used.Contains(layout.Prefix) && shared > (isTelling ? 0 : 1)
                && !prefix.StartsWith(Encoding.Latin1.GetString(RowNames.TransactionMeta), StringComparison.Ordinal)
            orderby shared descending, layout.Model.ValueBytes.IsEmpty
            select layout.Prefix;
        return new(what, renamed.FirstOrDefault() is { } old
            ? line with { Like = old }
            : line with { Is = InventoryLine.Replicated });
    }

    private static string[] SplitWords(string text) =>
        [.. text.Split(['!', '|', '-', '_'], StringSplitOptions.RemoveEmptyEntries)];

    [GeneratedRegex(@"\G(^!)?[A-Za-z0-9_-]+\|?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Segments();
}

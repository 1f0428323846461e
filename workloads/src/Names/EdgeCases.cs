using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Unicode;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Names;

/// <summary>
/// Edge-case names and values that stores tend to mishandle. Text protocols use those that are valid UTF-8.
/// </summary>
internal static class EdgeCases
{
    /// <summary>
    /// Names that are prefixes of one another. Row keys end with a timestamp, so the longer name sorts first.
    /// </summary>
    public static ImmutableArray<byte[]> Prefixes { get; } = Encode("1", "10", "100", "2");

    /// <inheritdoc cref="RowNames.RedisPrefixes"/>
    public static ImmutableArray<byte[]> InternalPrefixes { get; } = Encode([.. RowNames.RedisPrefixes]);

    /// <summary>
    /// Edge-case key, field and member names: empty, with separators or wildcards, or with bytes that resemble a
    /// timestamp.
    /// </summary>
    public static ImmutableArray<byte[]> Names { get; } =
    [
        .. Prefixes,
        .. Encode("", "|", "1|", "d|1", "1/", "1/0", "1 0", "1+0", "%31", "*", "A", "a", "é", "日本", "1\0", "<&\"'\\"),
        [(byte)'1', 0xFE], [(byte)'1', 0xFF], [0xFF, 0xFF], [0, 0, 0, 1],
    ];

    /// <summary>Short values, of which some look like protocol frames, stored headers or envelopes.</summary>
    public static ImmutableArray<byte[]> Values { get; } =
    [
        .. Encode("", " ", "0", "-1", "007", "1.5", "null", "\0", "a\r\n+OK\r\n", "<&\"'\\", "é日本😀"),
        [0xFF], [0xFF, 1, 0], [0xFF, 1, 1, .. new byte[8]], [1, .. new byte[33]], [2, 1, .. new byte[40]],
    ];

    /// <summary>Lengths on each side of a cipher block, a length byte and a page.</summary>
    public static ImmutableArray<int> Sizes { get; } = [.. Around(16), .. Around(128), .. Around(256), .. Around(4096)];

    /// <summary>Triples of edge-case text names, for requests on related keys.</summary>
    public static ImmutableArray<NameSet> Sets { get; } =
    [
        new([], "f", "g", "h") { Weight = 4 },
        new([NameSet.Prefixes], Text(Prefixes[0]), Text(Prefixes[1]), Text(Prefixes[2])) { Weight = 8 },
        new([NameSet.Prefixes, NameSet.Empty], "", "f", "g"),
        new([NameSet.Separators], "|", "d|1", "1/0"),
        new([NameSet.Separators], "*", "%31", "1+0"),
        new([NameSet.Unicode], "é", "日本", "😀"),
        new([NameSet.Binary], "1\0", "\0\0\0\u0001", "\r\n"),
        new([NameSet.Long], "a" + Fill(254, false), "b" + Fill(255, false), "c" + Fill(256, false)),
        new([NameSet.Internal], Text(InternalPrefixes[0]), Text(InternalPrefixes[4]), Text(InternalPrefixes[5])),
    ];

    /// <summary>
    /// The edge-case values that are valid text. Integers are omitted, since stores treat <c>007</c> differently.
    /// </summary>
    public static ImmutableArray<string> Texts { get; } =
    [
        .. Values.Where(value => Utf8.IsValid(value)).Select(Text)
            .Where(text => !long.TryParse(text, CultureInfo.InvariantCulture, out _)),
        .. Sizes.Where(size => size < 1024).Select(size => Fill(size, isCompressible: false)),
    ];

    /// <summary>Returns the name triples that are in none of the avoided categories.</summary>
    public static IEnumerable<NameSet> ListSets(IEnumerable<string> avoided) =>
        Sets.Where(set => !set.Kinds.Any(avoided.Contains));

    /// <summary>
    /// Returns edge-case suffixes for workload keys. They are short ASCII, because reports print them and match them
    /// with rows.
    /// </summary>
    public static ImmutableArray<string> ListEndings(IEnumerable<string> avoided) =>
    [
        .. ListSets(avoided).Where(set => set.Kinds is [NameSet.Separators])
            .SelectMany(set => (string[])[set.A, set.B, set.C]),
    ];

    public static IEnumerable<int> Around(int limit) => [limit - 1, limit, limit + 1];

    /// <summary>Generates deterministic alphanumeric text of the given length.</summary>
    public static string Fill(int length, bool isCompressible)
    {
        const string Letters = "abcdefghijklmnopqrsuvxyz0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
        return string.Create(length, new SeededRandom((ulong)length), (text, random) =>
        {
            for (var at = 0; at < text.Length; at++)
                text[at] = Letters[isCompressible ? at % 7 : random.Next(Letters.Length)];
        });
    }

    private static string Text(byte[] bytes) => Encoding.UTF8.GetString(bytes);

    private static ImmutableArray<byte[]> Encode(params string[] texts) => [.. texts.Select(Encoding.UTF8.GetBytes)];
}

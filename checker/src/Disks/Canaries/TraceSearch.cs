using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Searches for what gives a value away although it is no copy of it: a copy that markers interrupt, and a plain
/// SHA-256, with which a reader of the disk can confirm a guess.
/// </summary>
internal sealed class TraceSearch
{
    /// <summary>
    /// The most values to search for, which keeps the indexes in a processor's cache. Of more, an even sample is taken,
    /// since a format that leaves such traces leaves them of many values.
    /// </summary>
    private const int MostInterrupted = 1 << 13, MostDigested = 1 << 15;

    private readonly InterruptedIndex? _interrupted;
    private readonly DigestIndex? _digests;

    /// <summary>The traces that a client has put into a key itself.</summary>
    private readonly HashSet<(int Value, string? Trace)> _visible = [];

    /// <param name="parts">The search for fragments of the same markers.</param>
    /// <param name="visible">The text that is never encrypted.</param>
    public TraceSearch(ImmutableArray<Marker> markers, PartSearch parts, IEnumerable<byte[]> visible)
    {
        if (Sample(parts.Members.Where(IsValue), MostInterrupted) is [_, ..] members)
            _interrupted = new InterruptedIndex(parts, members);

        // An SQS message's deduplication id is its SHA-256 by design, and a conditional value may be a message.
        var values = Sample(
            Enumerable.Range(0, markers.Length).Where(IsValue)
                .Where(one => markers[one].Canary!.Type is not (CanaryType.Message or CanaryType.Conditional)),
            MostDigested);
        _digests = values.Count == 0 ? null : new DigestIndex(2 * values.Count);
        foreach (var value in values)
        {
            _digests!.Add(value, markers[value].Value.Span, "the SHA-256 of");
            if (!CanaryType.IsPart(markers[value].Canary!.Type))
                _digests.Add(value, StringValue.Encode(markers[value].Value.Span), "the SHA-256 of the stored form of");
        }

        var found = new List<PartMatch>();
        foreach (var text in visible)
            Search(text, found);
        _visible.UnionWith(found.Select(match => (match.Value, match.Trace)));

        bool IsValue(int marker) => markers[marker] is { Canary: not null, Spelling: null };
    }

    public void Search(ReadOnlySpan<byte> text, List<PartMatch> found)
    {
        _interrupted?.Search(text, found);
        _digests?.Search(text, found);
        if (_visible.Count > 0)
            found.RemoveAll(match => _visible.Contains((match.Value, match.Trace)));
    }

    private static List<int> Sample(IEnumerable<int> values, int most)
    {
        long count = values.Count();
        return [.. values.Where((_, at) => (long)at * most % count < most)];
    }
}

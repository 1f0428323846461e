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
    /// <summary>The most values whose digests are searched for. Of more, an even sample is taken.</summary>
    private const int MostDigested = 1 << 17;

    private readonly InterruptedIndex? _interrupted;
    private readonly DigestIndex _digests;
    private readonly ImmutableArray<Marker> _markers;

    /// <summary>The traces that a client has put into a key itself.</summary>
    private readonly HashSet<(int Value, string? Trace)> _visible = [];

    /// <param name="parts">The search for fragments of the same markers.</param>
    /// <param name="index">The search for the whole markers.</param>
    /// <param name="visible">The text that is never encrypted.</param>
    public TraceSearch(
        ImmutableArray<Marker> markers, PartSearch parts, NeedleIndex index, IEnumerable<byte[]> visible)
    {
        _markers = markers;
        if (parts.Members.Where(IsValue).ToList() is { Count: > 0 } members)
            _interrupted = new InterruptedIndex(parts.Values, members, parts, index);

        // An SQS message's deduplication id is its SHA-256 by design, and a conditional value may be a message.
        var values = Enumerable.Range(0, markers.Length)
            .Where(IsValue)
            .Where(one => markers[one].Canary!.Type is not (CanaryType.Message or CanaryType.Conditional))
            .ToList();
        var step = (values.Count / MostDigested) + 1;
        _digests = new DigestIndex(2 * ((values.Count / step) + 1));
        for (var at = 0; at < values.Count; at += step)
        {
            var (value, canary) = (values[at], markers[values[at]].Canary!);
            _digests.Add(value, canary.Value.Span, "the SHA-256 of");
            if (!CanaryType.IsPart(canary.Type))
                _digests.Add(value, StringValue.Encode(canary.Value.Span), "the SHA-256 of the stored form of");
        }

        var found = new List<PartMatch>();
        foreach (var text in visible)
            Search(text, found);
        _visible.UnionWith(found.Select(match => (match.Value, match.Trace)));
    }

    public void Search(ReadOnlySpan<byte> text, List<PartMatch> found)
    {
        _interrupted?.Search(text, found);
        _digests.Search(text, found);
        if (found.Count > 0)
            found.RemoveAll(match => !IsValue(match.Value) || _visible.Contains((match.Value, match.Trace)));
    }

    private bool IsValue(int marker) => _markers[marker] is { Canary: not null, Spelling: null };
}

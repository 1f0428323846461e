using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// The byte sequences to search the disks for: the distinct canaries, the KEK, all data keys, and as a positive control
/// the wrapped keys, which every sidecar holds in base64.
/// </summary>
/// <param name="Markers">Canaries first, then secrets, then controls.</param>
/// <param name="TooShort">Canaries that were left out because a match would prove nothing.</param>
/// <param name="TooPlain">
/// The number of values that should be checked but were omitted because they occur on any disk, such as zeros.
/// </param>
internal sealed record MarkerSet(ImmutableArray<Marker> Markers, int TooShort, int TooPlain)
{
    public static MarkerSet Of(RunRecord run, PlacementRules rules)
    {
        var values = Values(run, rules);
        List<Marker> others = [.. values.SelectMany(Spellings.Of), .. Secrets(run)];
        if (run.ServiceToken.Length >= NeedleIndex.MinimumNeedle)
            others.Add(new Marker(run.ServiceToken, Canary: null, "the key service's credential"));

        // Preallocate, since there may be millions.
        var markers = ImmutableArray.CreateBuilder<Marker>(values.Count + others.Count);
        var tooPlain = 0;
        foreach (var canary in values)
        {
            if (DistinctiveValue.Is(canary.Value.Span))
                markers.Add(new Marker(canary.Value, canary, Secret: null));
            else if (!rules.AllowsEverywhere(rules.Rank(canary.Phase)))
                tooPlain++;
        }

        markers.AddRange(others);
        return new MarkerSet(markers.DrainToImmutable(), run.Canaries.Count(IsTooShort), tooPlain);
    }

    /// <summary>The data keys that are not random. They are not searched for, since a match would prove nothing.</summary>
    public static IEnumerable<Finding> FindGuessableKeys(RunRecord run) => (
        from image in run.Disks
        where run.CanUnwrap
        from file in Sidecars(image)
        from entry in SidecarReader.Read(file, out _)?.Keys ?? ImmutableSortedDictionary<uint, SidecarKey>.Empty
        let pattern = run.Unwrap(entry.Value.Wrapped.Span) is { } key ? GuessableKey.FindPattern(key) : null
        where pattern is not null
        select new Finding(ExposureKinds.KeyGuessable, $"data key {entry.Key} is not random: {pattern}")
        {
            Node = image.Node,
            Capture = image.Label,
            File = file.Path,
        }).DistinctBy(finding => finding.Message, StringComparer.Ordinal);

    private static bool IsTooShort(Canary canary) => canary.Value.Length < NeedleIndex.MinimumNeedle;

    /// <summary>
    /// Returns the distinct canaries that are long enough to search for, each with the earliest phase that wrote it.
    /// </summary>
    private static List<Canary> Values(RunRecord run, PlacementRules rules)
    {
        var places = new Dictionary<ReadOnlyMemory<byte>, int>(run.Canaries.Length, ByContent.Instance);
        var values = new List<Canary>(run.Canaries.Length);
        foreach (var canary in run.Canaries)
        {
            if (IsTooShort(canary))
                continue;
            if (places.TryAdd(canary.Value, values.Count))
                values.Add(canary);
            else if (places[canary.Value] is var place && (uint)rules.Rank(canary.Phase) < (uint)rules.Rank(values[place].Phase))
                values[place] = canary;
        }

        return values;
    }

    private static IEnumerable<Marker> Secrets(RunRecord run)
    {
        if (!run.CanUnwrap)
            return [];
        using var known = new DiskKeys(run);
        var wrapped = run.Disks
            .SelectMany(Sidecars)
            .SelectMany(file => WrappedKey.In(SidecarReader.Read(file, out _)))
            .DistinctBy(entry => Convert.ToHexString(entry.Wrapped.Span))
            .ToList();
        var keys = wrapped.Concat(known.History.Wraps.Where(entry => known.IsRetired(entry.Id)))
            .Select(entry => (entry.Id, Bytes: run.Unwrap(entry.Wrapped.Span)))
            .Where(entry => entry.Bytes is not null && GuessableKey.FindPattern(entry.Bytes) is null)
            .DistinctBy(entry => Convert.ToHexString(entry.Bytes!))
            .Select(entry => new Marker(entry.Bytes, Canary: null, $"data key {entry.Id}"));
        var controls = wrapped.Select(entry => new Marker(entry.Wrapped, Canary: null, Secret: null));
        var keks = new[] { (run.Kek, "the KEK"), (run.NextKek, "the next KEK") }.Where(kek => kek.Item1.Length == KeyWrap.KeySize).Select(kek => new Marker(kek.Item1, Canary: null, kek.Item2));

        // A dummy KEK, such as zeros, occurs on any disk.
        return keks.Where(kek => DistinctiveValue.Is(kek.Value.Span)).Concat(keys).Concat(controls);
    }

    /// <summary>Lists the node's sidecar and every other file with the default sidecar name.</summary>
    private static IEnumerable<DiskFile> Sidecars(DiskImage image)
    {
        var own = SidecarFile.Of(image);
        return image.Files.Where(file => file == own
            || string.Equals(file.Name, DataPaths.Sidecar, StringComparison.Ordinal));
    }

    private sealed class ByContent : IEqualityComparer<ReadOnlyMemory<byte>>
    {
        public static ByContent Instance { get; } = new();

        public bool Equals(ReadOnlyMemory<byte> x, ReadOnlyMemory<byte> y) => x.Span.SequenceEqual(y.Span);

        public int GetHashCode(ReadOnlyMemory<byte> bytes)
        {
            var hash = default(HashCode);
            hash.AddBytes(bytes.Span);
            return hash.ToHashCode();
        }
    }
}

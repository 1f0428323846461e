using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Points;

/// <summary>A campaign's change coverage and crash sweep results, stored as <c>points.json</c>.</summary>
internal sealed record PointReport
{
    public const string FileName = "points.json";

    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower) },
    };

    /// <summary>The coverage of the code change; null if no diff was given.</summary>
    public ChangeReport? Change { get; init; }

    public ImmutableArray<CrashResult> Crashes { get; init; } = [];

    /// <summary>
    /// Whether the campaign is only a crash sweep, and therefore inconclusive unless a crash was tested.
    /// </summary>
    public bool NeedsKills { get; init; }

    /// <summary>Whether it is from a shard that makes no runs, and so need not execute the change.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LacksRuns { get; init; }

    /// <summary>
    /// Maps each disk call's name to the last time that a nightly campaign tried to crash a node there.
    /// </summary>
    public ImmutableDictionary<string, DateTimeOffset> Swept { get; init; } = [];

    /// <exception cref="JsonException">The file is damaged.</exception>
    public static PointReport? Read(string folder) => Path.Combine(folder, FileName) is var path && File.Exists(path)
        ? StoredJson.Parse<PointReport>(File.ReadAllBytes(path), Options)
        : null;

    /// <summary>Merges the reports of shards or nightly campaigns. Returns null if there are none.</summary>
    public static PointReport? Merge(IEnumerable<PointReport?> reports) =>
        reports.OfType<PointReport>().Aggregate((PointReport?)null, (sum, next) => sum?.Add(next) ?? next);

    public void Write(string folder) =>
        AtomicFile.Write(Path.Combine(folder, FileName), stream => JsonSerializer.Serialize(stream, this, Options));

    /// <summary>Returns why these results make the campaign's verdict unknown, or null if they do not.</summary>
    public string? FindObjection(ImmutableSortedSet<string> waivers) =>
        Change?.IsMissed() == true && !LacksRuns && !waivers.Contains(ChangeReport.Subject)
            ? $"no changed statement was executed (--allow-skip {ChangeReport.Subject} accepts that)"
            : NeedsKills && Crashes.All(crash => crash.Status == CrashStatus.NotReached)
                ? "no kill at a disk call was decided"
                : null;

    /// <summary>Formats the crash sweep's totals and each crash that broke the node.</summary>
    public IEnumerable<string> ListSweep()
    {
        var worst = Crashes.GroupBy(crash => crash.Point).Select(same => same.Max(crash => crash.Status)).ToList();
        if (worst.Count == 0)
            yield break;
        yield return $"{worst.Count} disk calls: {Count(CrashStatus.Survived)} survived, "
            + $"{Count(CrashStatus.Broken)} broken, {Count(CrashStatus.NotReached)} not tested";
        foreach (var mode in Crashes.GroupBy(crash => crash.DescribeMode(), StringComparer.Ordinal))
        {
            var decided = mode.Where(crash => crash.Status != CrashStatus.NotReached).DistinctBy(crash => crash.Point);
            yield return $"{mode.Key}: at {decided.Count()} of them";
        }

        foreach (var crash in Crashes.Where(crash => crash.Status == CrashStatus.Broken))
            yield return $"{crash.DescribeMode()} at {crash.Point}: {crash.DescribeStatus()}";

        int Count(CrashStatus status) => worst.Count(one => one == status);
    }

    /// <summary>Formats one result line per disk call and trigger.</summary>
    public IEnumerable<string> ListDiskCalls() =>
        from crash in Crashes
        group crash by (crash.Point, crash.Trigger) into same
        let trigger = same.Key.Trigger is { } name ? $", under {name}" : ""
        let results = same.GroupBy(one => one.DescribeStatus(), one => one.DescribeMode(), StringComparer.Ordinal)
        select $"{same.Key.Point}{trigger}: "
            + string.Join("; ", results.Select(modes => $"{string.Join(", ", modes)}: {modes.Key}"));

    private PointReport Add(PointReport other) => this with
    {
        Change = Change is null || other.Change is null ? Change ?? other.Change : Change.Merge(other.Change),
        NeedsKills = NeedsKills || other.NeedsKills,
        LacksRuns = LacksRuns && other.LacksRuns,
        Crashes =
        [
            .. Crashes.Concat(other.Crashes).GroupBy(crash => (crash.Point, crash.Mode, crash.Trigger))
                .Select(same => same.MaxBy(crash => crash.Status)!),
        ],
        Swept = Swept.SetItems(other.Swept.Where(place => place.Value > Swept.GetValueOrDefault(place.Key))),
    };
}

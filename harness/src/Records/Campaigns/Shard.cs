using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>One of several parts of a campaign that run on machines of their own.</summary>
/// <param name="Number">The one-based shard number.</param>
internal sealed record Shard(int Number, int Count)
{
    private const int MaxCount = 1_000;

    public static readonly Shard Whole = new(1, 1);

    /// <summary>Parses text such as <c>2/4</c>. Returns null if it is invalid.</summary>
    public static Shard? TryParse(string text) =>
        text.Split('/') is [var first, var second]
        && int.TryParse(first, CultureInfo.InvariantCulture, out var number)
        && int.TryParse(second, CultureInfo.InvariantCulture, out var count)
        && number >= 1 && number <= count && count <= MaxCount
            ? new Shard(number, count)
            : null;

    public override string ToString() => $"{Number}/{Count}";

    /// <summary>Returns this shard's runs from a deterministic partition that balances estimated durations.</summary>
    public ImmutableArray<CampaignRun> Of(IEnumerable<CampaignRun> runs)
    {
        var loads = new TimeSpan[Count];
        var mine = ImmutableArray.CreateBuilder<CampaignRun>();
        foreach (var (run, time) in runs.Select(run => (run, CampaignTimes.Usual(run.Plan))).OrderByDescending(entry => entry.Item2).ThenBy(entry => entry.run.Id, StringComparer.Ordinal))
        {
            var least = Array.IndexOf(loads, loads.Min());
            loads[least] += time;
            if (least == Number - 1)
                mine.Add(run);
        }

        return mine.ToImmutable();
    }
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>The names of the features that the user allows a campaign to leave untested.</summary>
internal sealed record Waivers(ImmutableSortedSet<string> Names)
{
    public static Waivers None { get; } = new([]);

    /// <param name="lists">Comma-separated names.</param>
    public static Waivers Parse(IEnumerable<string> lists) => new([.. string.Join(',', lists)
        .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)]);

    /// <summary>
    /// Checks whether a name is waived. Waiving <c>rewrite-values</c> also covers <c>slow-rewrite</c>.
    /// </summary>
    public bool Cover(string? name) =>
        name is not null && (Names.Contains(name) || (name == "slow-rewrite" && Cover(RolloutAction.RewriteValues)));
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>The names of the features that the user allows a campaign to leave untested.</summary>
internal sealed record Waivers(ImmutableSortedSet<string> Names)
{
    public static Waivers None { get; } = new([]);

    /// <summary>
    /// Checks whether a name is waived. Waiving <c>rewrite-values</c> also covers <c>slow-rewrite</c>.
    /// </summary>
    public bool Cover(string? name) =>
        name is not null && (Names.Contains(name) || (name == "slow-rewrite" && Cover(RolloutAction.RewriteValues)));

    /// <summary>
    /// Removes the inconclusive findings that only report something waived. A checker with no other finding becomes
    /// valid. Violations and all other inconclusive findings stay.
    /// </summary>
    public RunVerdict Apply(RunVerdict verdict) =>
        verdict with { Results = [.. verdict.Results.Select(Apply)], Remaining = [.. verdict.Remaining.Select(Apply)] };

    private CheckResult Apply(CheckResult result)
    {
        var left = result.Findings.RemoveAll(finding => finding.IsDoubt && Cover(finding.Subject));
        var isLifted = result.Verdict == Verdict.Unknown && left.IsEmpty && !result.Findings.IsEmpty;
        return result with { Findings = left, Verdict = isLifted ? Verdict.Valid : result.Verdict };
    }
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>A set of runs with one overall verdict.</summary>
/// <param name="IsComplete">Whether a missing run or an unwaived coverage gap makes the verdict unknown.</param>
/// <param name="Runs">The runs, which the runner may reorder.</param>
internal sealed record Campaign(string Name, bool IsComplete, ImmutableArray<CampaignRun> Runs)
{
    /// <summary>Whether a missing run makes the verdict unknown. Always true if <c>IsComplete</c> is set.</summary>
    public bool NeedsEveryRun { get => field || IsComplete; init; }

    /// <summary>
    /// Whether the campaign has more runs than fit its time budget, so that only those started count.
    /// </summary>
    public bool FillsBudget { get; init; }

    /// <summary>Descriptions of the required tests that cannot run on this machine, with reasons.</summary>
    public ImmutableArray<string> Impossible { get; init; } = [];

    /// <summary>The planned runs that will not be attempted, with reasons.</summary>
    public ImmutableArray<SkippedRun> Skipped { get; init; } = [];

    /// <summary>The features known in advance to be untestable.</summary>
    public ImmutableArray<Untested> Unsupported { get; init; } = [];

    /// <summary>The features that may stay untested without making the verdict unknown.</summary>
    public Waivers Waivers { get; init; } = Waivers.None;

    /// <summary>The build, suite version and date shown in reports.</summary>
    internal Provenance Tested { get; init; } = Provenance.Unrecorded;

    /// <summary>The ids of the guarantees that must be verified for a valid verdict.</summary>
    internal ImmutableArray<string> RequiredPromises { get; init; } = [];

    /// <summary>
    /// The known-issue lists supplied when merging shards, which update the guarantees' results after the runs.
    /// </summary>
    internal ImmutableArray<string> LaterLists { get; init; } = [];

    /// <summary>The shard of the full campaign to which these runs belong.</summary>
    internal Shard Shard { get; init; } = Shard.Whole;

    public ImmutableArray<KnownIssue> KnownIssues { get; init; } = [];

    /// <summary>The ids of the listed bugs that no reproduction has shown on the build.</summary>
    internal ImmutableArray<string> Unconfirmed { get; init; } = [];

    /// <summary>The known issues that reports count, and that break promises.</summary>
    internal ImmutableArray<KnownIssue> Confirmed => KnownIssues.RemoveAll(issue => Unconfirmed.Contains(issue.Id));

    /// <summary>Whether a run passes if all its violations are known issues.</summary>
    public bool AcceptsKnown { get; init; }

    /// <summary>Checks whether a run stays in the campaign even if it is never started.</summary>
    public bool Needs(CampaignRun run) => !run.IsSpare && (!FillsBudget || run.IsOpen);

    /// <param name="builds">What each build under test has shown.</param>
    public Campaign WithConfirmations(IReadOnlyList<Confirmations> builds) => this with
    {
        Unconfirmed = [.. KnownIssues.Where(bug => !builds.Any(one => one.Confirms(bug))).Select(bug => bug.Id)],
    };

    /// <summary>
    /// Allows a feature to stay untested if an accepted known issue lists it as missing and probing the build confirms
    /// that. Features that the build has since gained must be tested.
    /// </summary>
    /// <param name="probed">The untestable features found by the probe.</param>
    public Campaign WaiveLacks(IEnumerable<Untested> probed)
    {
        var lacks = probed.Concat(Skipped.Select(run => run.Reason))
            .Where(item => AcceptsKnown && KnownIssues.Any(issue => Waives(issue, item)))
            .Select(item => item.Name);
        return this with { Waivers = new Waivers(Waivers.Names.Union(lacks)) };

        // The machine need not support a fault that an open bug rules out anyway.
        bool Waives(KnownIssue issue, Untested item) => item.Reason == UntestedReason.Unsupported
            ? issue.Lacks.Contains(item.Name)
            : !Unconfirmed.Contains(issue.Id) && issue.Avoid?.Faults.Contains(new AvoidedFault(item.Name)) == true;
    }
}

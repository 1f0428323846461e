using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>Many runs that get one verdict.</summary>
/// <param name="Name">For people.</param>
/// <param name="IsComplete">Whether its verdict speaks for every run of it, so that one that was not reached leaves it unknown.</param>
/// <param name="Runs">What is run; the order is the runner's.</param>
public sealed record Campaign(string Name, bool IsComplete, ImmutableArray<CampaignRun> Runs)
{
    /// <summary>Whether it is unknown while a run is missing. A complete campaign always is.</summary>
    public bool NeedsEveryRun { get => field || IsComplete; init; }

    /// <summary>Whether its runs are a queue that is longer than its budget. Only those that begin count.</summary>
    public bool FillsBudget { get; init; }

    /// <summary>What belongs to it and cannot be done on this machine, each with the reason.</summary>
    public ImmutableArray<string> Impossible { get; init; } = [];

    /// <summary>The runs that belong to it and are not attempted.</summary>
    public ImmutableArray<SkippedRun> Skipped { get; init; } = [];

    /// <summary>What its runs will not be able to test, as far as that is known before the first.</summary>
    public ImmutableArray<Untested> Unsupported { get; init; } = [];

    /// <summary>What may stay untested without making the verdict unknown.</summary>
    public Waivers Waivers { get; init; } = Waivers.None;

    /// <summary>The build, the suite and the date that its reports name.</summary>
    internal Provenance Tested { get; init; } = Provenance.Unrecorded;

    /// <summary>The ids of the promises without which it is not valid.</summary>
    internal ImmutableArray<string> RequiredPromises { get; init; } = [];

    /// <summary>The lists of known issues that a merge applied to its promises.</summary>
    internal ImmutableArray<string> LaterLists { get; init; } = [];

    /// <summary>The part of the whole campaign that these runs are.</summary>
    internal Shard Shard { get; init; } = Shard.Whole;

    /// <summary>What is known to be wrong with the nodes.</summary>
    public ImmutableArray<KnownIssue> KnownIssues { get; init; } = [];

    /// <summary>Whether a run that shows nothing but known issues is good enough.</summary>
    public bool AcceptsKnown { get; init; }

    /// <summary>
    /// Waives what accepted known issues say that the build lacks, as far as its probe confirms that. A feature that
    /// the build has gained must be tested.
    /// </summary>
    /// <param name="probed">What the probe says that the runs cannot test.</param>
    public Campaign WaiveLacks(IEnumerable<Untested> probed)
    {
        var lacks = probed.Concat(Skipped.Select(run => run.Reason))
            .Where(item => AcceptsKnown && KnownIssues.Any(issue => Waives(issue, item)))
            .Select(item => item.Name);
        return this with { Waivers = new Waivers(Waivers.Names.Union(lacks)) };

        // The machine need not support a fault that an open bug rules out anyway.
        static bool Waives(KnownIssue issue, Untested item) => item.Reason == UntestedReason.Unsupported
            ? issue.Lacks.Contains(item.Name)
            : issue.Avoid?.Faults.Contains(new AvoidedFault(item.Name)) == true;
    }
}

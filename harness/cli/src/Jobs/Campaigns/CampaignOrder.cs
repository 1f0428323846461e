using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>The parsed options and planned runs of a <c>campaign</c> command.</summary>
internal sealed record CampaignOrder
{
    public required CampaignKind Kind { get; init; }

    public required Campaign Campaign { get; init; }

    public bool FailsFast { get; init; }

    public bool IsDryRun { get; init; }

    /// <summary>The scenarios added automatically for known and fixed bugs.</summary>
    public ImmutableArray<string> Added { get; init; } = [];

    public required ImmutableArray<CampaignRun> AllRuns { get; init; }

    /// <summary>The runs of a build with every listed bug. Shards agree on these, whatever each confirms.</summary>
    public ImmutableArray<CampaignRun> ListedRuns { get => field.IsDefault ? AllRuns : field; init; }

    /// <summary>The time of the whole command; <see cref="Timeout.InfiniteTimeSpan"/> for none.</summary>
    public required TimeSpan Budget { get; init; }

    public required Shard Shard { get; init; }

    /// <summary>Whether the last two shards are reserved for response comparison and performance measurement.</summary>
    public bool IsSeparate { get; init; }

    /// <summary>This shard's position among the shards that execute runs; null if it executes none.</summary>
    public Shard? RunShard => Shard.Number > CountRunShards(Shard, IsSeparate)
        ? null
        : Shard with { Count = CountRunShards(Shard, IsSeparate) };

    public bool ComparesAnswers => Shard.Number == Shard.Count - (IsSeparate ? 1 : 0);

    public int Jobs { get; init; } = 1;

    /// <summary>Whether the campaign goes on adding runs while it has time.</summary>
    public bool AddsRuns => Campaign.FillsBudget || Kind.SweepsAllPoints || Change is not null;

    /// <summary>Replans the campaign for a given job count; null if the runs are fixed.</summary>
    public Func<int, CampaignOrder>? ChooseFor { get; init; }

    /// <summary>The systems under test, one per driver.</summary>
    public required ImmutableArray<CampaignSubject> Subjects { get; init; }

    public required KnownIssueChoice KnownIssues { get; init; }

    /// <summary>The archive to upload runs to; null for the store's own.</summary>
    public IArchive? Archive { get; init; }

    /// <summary>The earlier campaign that reports compare against; null for none.</summary>
    public Baseline? Baseline { get; init; }

    /// <summary>The base build on which violating plans are rerun; null for none.</summary>
    public BaseBuild? Against { get; init; }

    /// <summary>The last build whose nightly passed, which only sorts new causes; null for none.</summary>
    public BaseBuild? LastGood { get; init; }

    /// <summary>The source diff whose statements get coverage reports and targeted faults; null for none.</summary>
    public SourceChange? Change { get; init; }

    /// <summary>The instrumentation points to target; null for an uninstrumented node.</summary>
    public PointTargets? Points { get; init; }

    public required string Store { get; init; }

    /// <summary>Runs yield only to a whole set of guard cases. Shards, a diff and promises ask for every run.</summary>
    private bool HasSpareRuns =>
        this is { Against: not null, Shard.Count: 1, Change: null, Campaign.RequiredPromises: [] }
        && AllRuns.Any(run => run.IsSpare)
        && AllRuns.All(run => run.Driver == RunSubject.ProcessDriver)
        && AllRuns.Any(run => !run.Plan.Settings.Unencrypted);

    public static int CountRunShards(Shard shard, bool isSeparate) => shard.Count - (isSeparate ? 2 : 0);

    /// <summary>Puts the spare runs in the order of their worth, or makes them needed.</summary>
    public CampaignOrder SettleSpareRuns() => this with
    {
        Campaign = Campaign with
        {
            Runs = HasSpareRuns ? AllRuns : [.. Campaign.Runs.Select(run => run with { IsSpare = false })],
        },
    };

    public CampaignSubject FindSubject(CampaignRun run) => Subjects.First(one => one.DriverName == run.Driver);

    public RolloutRequest CreateRequest(CampaignRun run) =>
        FindSubject(run).CreateRequest(run.Plan, run.Name, Store) with { Archive = Archive };
}

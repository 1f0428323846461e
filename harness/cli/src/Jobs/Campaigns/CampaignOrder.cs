using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>What the user asked for.</summary>
internal sealed record CampaignOrder
{
    public required CampaignKind Kind { get; init; }

    public required Campaign Campaign { get; init; }

    /// <summary>Whether it ends at the first proven failure.</summary>
    public bool FailsFast { get; init; }

    /// <summary>Whether it is only planned and printed.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>The scenarios of known and fixed bugs that were added to its parts.</summary>
    public ImmutableArray<string> Added { get; init; } = [];

    /// <summary>The runs of all shards together.</summary>
    public required ImmutableArray<CampaignRun> AllRuns { get; init; }

    /// <summary>How long it may take; <see cref="Timeout.InfiniteTimeSpan"/> for until all is done.</summary>
    public required TimeSpan Budget { get; init; }

    public required Shard Shard { get; init; }

    /// <summary>Whether the last two shards do nothing but compare answers and measure cost.</summary>
    public bool IsSeparate { get; init; }

    /// <summary>Its place among the shards that have runs; null if it has none.</summary>
    public Shard? RunShard => Shard.Number > CountRunShards(Shard, IsSeparate)
        ? null
        : Shard with { Count = CountRunShards(Shard, IsSeparate) };

    public bool ComparesAnswers => Shard.Number == Shard.Count - (IsSeparate ? 1 : 0);

    /// <summary>How many clusters run at the same time.</summary>
    public int Jobs { get; init; } = 1;

    /// <summary>The same order with the runs that so many jobs have time for; null if the runs are fixed.</summary>
    public Func<int, CampaignOrder>? ChooseFor { get; init; }

    /// <summary>One for each driver.</summary>
    public required ImmutableArray<CampaignSubject> Subjects { get; init; }

    /// <summary>What is known to be wrong with the nodes.</summary>
    public required KnownIssueChoice KnownIssues { get; init; }

    /// <summary>Where the runs are kept besides the store; null for the archive of the store.</summary>
    public IArchive? Archive { get; init; }

    /// <summary>The earlier campaign that the reports compare it with; null for none.</summary>
    public Baseline? Baseline { get; init; }

    /// <summary>The build that its violations are compared with; null for none.</summary>
    public BaseBuild? Against { get; init; }

    /// <summary>The change whose statements are reported and aimed at; null for none.</summary>
    public SourceChange? Change { get; init; }

    /// <summary>Null for a node without points.</summary>
    public PointTargets? Points { get; init; }

    public required string Store { get; init; }

    public static int CountRunShards(Shard shard, bool isSeparate) => shard.Count - (isSeparate ? 2 : 0);

    public CampaignSubject FindSubject(CampaignRun run) => Subjects.First(one => one.DriverName == run.Driver);

    public RolloutRequest CreateRequest(CampaignRun run) =>
        FindSubject(run).CreateRequest(run.Plan, run.Name, Store) with { Archive = Archive };
}

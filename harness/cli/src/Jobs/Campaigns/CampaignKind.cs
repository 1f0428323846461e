using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>The settings of one campaign type. The defaults apply to campaign files.</summary>
internal sealed record CampaignKind(string Name)
{
    /// <summary>Defines the campaign's runs; null if they come from a file or daily seed.</summary>
    public Func<CampaignPlanner, CampaignDefinition>? Define { get; init; }

    /// <summary>Whether the runs are generated from a daily seed.</summary>
    public bool IsSeeded { get; init; }

    public bool IsFile => Define is null && !IsSeeded;

    /// <inheritdoc cref="CampaignSource.NeedsProbe"/>
    public bool NeedsProbe { get; init; }

    public TimeSpan Budget { get; init; } = Timeout.InfiniteTimeSpan;

    public Func<Shard, double> JobsPerCore { get; init; } = _ => 0;

    /// <summary>The command-line options exclusive to this campaign type.</summary>
    public ImmutableArray<string> OwnOptions { get; init; } = [];

    /// <summary>
    /// Whether the campaign only looks for regressions. Such a campaign prints less and does not rerun accepted bugs.
    /// After a failure, it also skips other reruns and benchmarks.
    /// </summary>
    public bool IsAboutChange { get; init; }

    public bool TestsFixedBugs { get; init; } = true;

    /// <summary>The time for the fixed bugs outside encryption; null for unlimited.</summary>
    public TimeSpan? FixedBugsBudget { get; init; }

    /// <summary>Selects the baseline build for response comparison; null means the same node unencrypted.</summary>
    public Func<CampaignOrder, BaseBuild?> AnswersBase { get; init; } = _ => null;

    /// <summary>Configures the response comparison, or returns null to skip it.</summary>
    public Func<CampaignOrder, TwinRequest, TwinRequest?> Answers { get; init; } = (_, _) => null;

    /// <summary>
    /// Configures the lives used when no responses are compared with a base build; null skips them.
    /// </summary>
    public Func<CampaignOrder, TwinRequest, TwinRequest?> Lives { get; init; } = (_, _) => null;

    /// <summary>Configures the benchmark, or returns null to skip it.</summary>
    public Func<CampaignOrder, CostRequest, CostRequest?> Cost { get; init; } = (_, _) => null;

    /// <summary>Whether the campaign kills an instrumented node at every disk call.</summary>
    public bool SweepsAllPoints { get; init; }

    public int ChooseJobs(Shard shard, int cores) =>
        Math.Clamp((int)(JobsPerCore(shard) * cores), 1, CampaignJobs.MaxByDefault);
}

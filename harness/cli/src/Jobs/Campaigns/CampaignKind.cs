using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>One row of <see cref="CampaignKinds"/>. The defaults are those of a campaign file.</summary>
internal sealed record CampaignKind(string Name)
{
    /// <summary>Its runs; null if a file or the date decides on them.</summary>
    public Func<CampaignPlanner, CampaignDefinition>? Define { get; init; }

    /// <summary>Whether its runs follow from a seed, which is new every day.</summary>
    public bool IsSeeded { get; init; }

    public bool IsFile => Define is null && !IsSeeded;

    /// <inheritdoc cref="CampaignSource.NeedsProbe"/>
    public bool NeedsProbe { get; init; }

    public TimeSpan Budget { get; init; } = Timeout.InfiniteTimeSpan;

    public Func<Shard, double> JobsPerCore { get; init; } = _ => 0;

    /// <summary>The options that no other kind takes.</summary>
    public ImmutableArray<string> OwnOptions { get; init; } = [];

    /// <summary>
    /// Whether it only asks if a change broke something. It then prints less, and leaves out work that cannot change
    /// the answer: repeats of accepted bugs, and after a failure all repeats and the cost.
    /// </summary>
    public bool IsAboutChange { get; init; }

    public bool TestsFixedBugs { get; init; } = true;

    /// <summary>The time for the further rounds of those tests; null for all rounds.</summary>
    public TimeSpan? FixedBugsBudget { get; init; }

    /// <summary>The build whose answers are compared with the node's; null for the node without encryption.</summary>
    public Func<CampaignOrder, BaseBuild?> AnswersBase { get; init; } = _ => null;

    /// <summary>Adjusts the comparison of answers; null for none.</summary>
    public Func<CampaignOrder, TwinRequest, TwinRequest?> Answers { get; init; } = (_, _) => null;

    /// <summary>Adjusts the lives that run if no answers are compared with a base; null for none.</summary>
    public Func<CampaignOrder, TwinRequest, TwinRequest?> Lives { get; init; } = (_, _) => null;

    /// <summary>Adjusts the measurement of what encryption costs; null for none.</summary>
    public Func<CampaignOrder, CostRequest, CostRequest?> Cost { get; init; } = (_, _) => null;

    /// <summary>Whether it kills an instrumented node at every disk call.</summary>
    public bool SweepsAllPoints { get; init; }

    public int ChooseJobs(Shard shard, int cores) =>
        Math.Clamp((int)(JobsPerCore(shard) * cores), 1, CampaignJobs.MaxByDefault);
}

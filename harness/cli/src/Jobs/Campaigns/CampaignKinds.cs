using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

internal static class CampaignKinds
{
    /// <summary>The concurrent runs per core at full load. A cluster uses about two thirds of one.</summary>
    private const double FullLoad = 1.5;

    private static readonly TimeSpan MinAnswers = TimeSpan.FromSeconds(25), MaxAnswers = TimeSpan.FromMinutes(10);

    /// <summary>Shorter lives leave guard cases out, which makes a campaign unknown.</summary>
    private static readonly TimeSpan MinLives = TwinRequest.MinFullDuration;

    public static ImmutableArray<CampaignKind> All { get; } =
    [
        new(CampaignCatalogue.PullRequest)
        {
            Define = CampaignCatalogue.PullRequestOf,
            NeedsProbe = true,
            Budget = CampaignCatalogue.PullRequestBudget,
            JobsPerCore = _ => FullLoad,
            OwnOptions = ["--diff"],
            IsAboutChange = true,
            FixedBugsBudget = TimeSpan.FromSeconds(45),
            AnswersBase = order => order.Against,
            Answers = (order, usual) => usual.Base is null ? null : usual with
            {
                Duration = TwinRequest.MinFullDuration,
                EndsWhenSent = true,
                EndsAtMinimum = !order.IsSeparate && usual is { Touched.Count: 0, Settings.Unencrypted: false },
            },
            Cost = (order, usual) => order.Against is null ? null : new(usual.Node, order.Against.Node, usual.Setup)
            {
                MayEndEarly = !order.IsSeparate && usual.Duration == CostRequest.DefaultDuration,
            },
        },
        new(CampaignCatalogue.Nightly)
        {
            IsSeeded = true,
            Budget = TimeSpan.FromHours(1),
            // All shards must choose the same runs, whatever their machines.
            JobsPerCore = shard => shard.Count == 1 ? FullLoad : 0,
            OwnOptions = ["--seed", "--generator", "--no-scenarios", "--last-good"],
            // That promise needs the comparison of encrypted and clear, and a campaign has only one.
            AnswersBase = order =>
                order.Campaign.RequiredPromises.Contains(AnswerPromise.Unchanged.Id) ? null : order.Against,
            Answers = (order, usual) => usual.Base is null && order.Budget.TotalMinutes < 10 ? null : usual with
            {
                Seed = usual.Base is null ? ChooseSeed(order) : usual.Seed,
                Duration = Clamp(order.Budget / 10, usual.Base is null ? MinAnswers : MinLives, MaxAnswers),
                SendsAll = true,
            },
            Lives = (order, usual) => usual.Base is null && order.Budget.TotalMinutes < 10 ? null : usual with
            {
                Seed = ChooseSeed(order),
                Duration = Clamp(order.Budget / 10, MinLives, MaxAnswers),
                SendsAll = true,
            },
            Cost = (order, usual) => order.Budget.TotalMinutes < 20 ? null : usual,
        },
        new(CampaignCatalogue.Gate)
        {
            Define = CampaignCatalogue.GateOf,
            NeedsProbe = true,
            JobsPerCore = _ => FullLoad,
            Answers = (_, usual) => usual with { Derives = false },
            Lives = (_, usual) => usual.Base is null ? null : usual,
            Cost = (_, usual) => usual,
        },
        new(CampaignCatalogue.Soak) { Define = _ => CampaignCatalogue.SoakAlone, TestsFixedBugs = false },
        new(CampaignCatalogue.CrashSweep)
        {
            Define = _ => CampaignCatalogue.SweepAlone,
            NeedsProbe = true,
            JobsPerCore = _ => FullLoad,
            TestsFixedBugs = false,
            SweepsAllPoints = true,
        },
    ];

    /// <param name="name">A built-in name, or the path of a campaign file.</param>
    public static CampaignKind Find(string name) => All.FirstOrDefault(kind => kind.Name == name) ?? new(name);

    /// <summary>A night keeps the seed of the answers and lives until both have passed with it.</summary>
    private static ulong ChooseSeed(CampaignOrder order) =>
        order.Baseline?.Open.Seed ?? order.AllRuns.Max(run => run.Plan.Seed);

    private static TimeSpan Clamp(TimeSpan share, TimeSpan least, TimeSpan most) =>
        new(Math.Clamp(share.Ticks, least.Ticks, most.Ticks));
}

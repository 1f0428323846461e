using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workarounds;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>The checks that a bug fix must pass after its reproduction, derived from the known-issue entries.</summary>
/// <param name="Protocols">The protocols on which both builds are compared.</param>
/// <param name="Scenarios">The built-in scenarios that the new build runs with the bugs marked as fixed.</param>
/// <param name="LeftOut">The number of omitted scenarios that the bugs' workarounds altered.</param>
internal sealed record ProofPlan(List<string> Protocols, List<string> Scenarios, int LeftOut)
{
    /// <summary>
    /// The maximum number of scenarios to rerun without a fixed bug's workaround. Some workarounds affect every
    /// scenario with a restart; the <c>gate</c> campaign runs them all.
    /// </summary>
    private const int MaxAltered = 6;

    private const string Redis = "dense-redis", Aws = "dense-aws", Cluster = "dense-cluster", Groups = "dense-groups";

    public static TimeSpan ComparisonTime => TwinRequest.MinFullDuration;

    /// <summary>The usual time of the comparison. With admin calls, the required lives take longer.</summary>
    public TimeSpan ExpectedComparisonTime =>
        Protocols.Contains(RequestTable.Admin, StringComparer.Ordinal) ? TwinRequest.UsualLives : ComparisonTime;

    public TimeSpan ScenarioTime => Scenarios.Aggregate(
        TimeSpan.Zero, (sum, name) => sum + CampaignTimes.Usual(ReproFiles.PlanBuiltIn(name, 1, Overrides.None)));

    public static ProofPlan Create(IReadOnlyList<KnownIssue> gone, KnownIssueChoice known)
    {
        var files = new ReproFiles(known);
        var named = gone.SelectMany(ListNamed).ToList();
        var altered = ListAltered(gone, known).Except(named, StringComparer.Ordinal).ToList();
        var dense = gone.SelectMany(issue => ListDense(issue, files));
        return new(
            [.. gone.SelectMany(issue => ListProtocols(issue, files)).Distinct(StringComparer.Ordinal)],
            [.. altered.Take(MaxAltered).Concat(named).Union(dense, StringComparer.Ordinal)],
            Math.Max(0, altered.Count - MaxAltered));
    }

    private static IEnumerable<string> ListNamed(KnownIssue issue) => ScenarioCatalogue.All
        .Select(scenario => scenario.Name)
        .Where(name => name == issue.Scenario && name != issue.ReproducedBy)
        .Concat(issue.Reproduction?.MustPass ?? []);

    /// <summary>
    /// Returns the client protocols that a bug involves, judging by its reproduction or source files. Consistency bugs
    /// default to Redis.
    /// </summary>
    private static IEnumerable<string> ListProtocols(KnownIssue issue, ReproFiles files)
    {
        if (files.FindRequests(issue) is { } file)
            return file.IsAdmin ? [RequestTable.Admin] : file.Rows.Select(row => row.Protocol);
        if (TwinSchedule.FindTouched(issue.Source.Select(place => place.Split(' ')[0])) is [_, ..] named)
            return named;
        var isOfData = issue.Breaks.Any(promise => promise is "linearizable" or "transactions-atomic");
        return [isOfData || HasGroups(issue, files) ? RequestTable.Redis : RequestTable.Admin];
    }

    private static IEnumerable<string> ListDense(KnownIssue issue, ReproFiles files) =>
        from protocol in ListProtocols(issue, files).Distinct(StringComparer.Ordinal)
        where protocol != RequestTable.Admin
        select protocol != RequestTable.Redis ? Aws
            : HasGroups(issue, files) ? Groups
            : files.FindScenarioName(issue) is null or Redis ? Redis
            : Cluster;

    private static bool HasGroups(KnownIssue issue, ReproFiles files) =>
        (files.FindRequests(issue)?.Groups ?? files.FindUsualPlan(issue)?.Settings.GroupCount) > 1;

    /// <summary>
    /// Lists the scenarios that had to avoid the now fixed bugs, most affected first. Skips bug reproduction scenarios,
    /// which may hit an open bug.
    /// </summary>
    private static IEnumerable<string> ListAltered(IReadOnlyList<KnownIssue> gone, KnownIssueChoice known)
    {
        var lifted = gone.Select(issue => issue.Avoid).OfType<Avoidance>().ToList();
        var open = known.Issues.RemoveAll(issue => gone.Any(one => one.Id == issue.Id));
        var settings = ScenarioSetup.Usual with { Avoid = [.. open.Select(issue => issue.Avoid).OfType<Avoidance>()] };
        return
            from scenario in ScenarioCatalogue.Usual
            where lifted.Count > 0 && !open.Concat(gone).Any(issue => issue.ReproducedBy == scenario.Name)
            let plan = scenario.PlanOf(1, settings)
            let count = lifted.Sum(avoidance => AlteredFaults.Count(plan, avoidance))
            where count > 0 && plan.Settings is { Dense: false, KekService: null }
                && plan.Steps.All(NeedsNothingOptional)
            orderby count descending
            select scenario.Name;
    }

    private static bool NeedsNothingOptional(Step step) => step switch
    {
        FaultBeginStep { Fault: var fault } => fault.OptionalCall is null
            && fault.ObstacleOn(MachineAbilities.OfProcesses) is null
            && fault.ObstacleIn(NodeSupport.Everything.Abilities) is null,
        RolloutStep rollout => RolloutAction.OptionalCall(rollout.Action) is null,
        _ => true,
    };
}

using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>Rejects a quarantine that would never apply because a name in it is misspelt.</summary>
internal static class QuarantineNames
{
    /// <summary>The checkers of consistency and availability that belong to no workload.</summary>
    private static readonly string[] CommonCheckers =
        ["availability", "envelopes", "live", "persistent-errors", "progress", "replicas", "shards"];

    private static IEnumerable<string> Workloads => WorkloadCatalogue.All.Select(kind => kind.Name);

    /// <exception cref="MalformedInputException">A name is unknown; the message lists the known ones.</exception>
    public static void Check(IEnumerable<KnownIssue> issues, string source)
    {
        foreach (var issue in issues)
        {
            if (issue.Quarantine is not { } area)
                continue;
            Require("checker", area.Checkers, [.. FindCheckers().Where(Quarantine.CanName)]);
            Require("workload", area.Workloads, [.. Workloads]);
            Require("fault", area.Faults, [.. FaultCatalogue.All.Select(fault => fault.Name)]);
            Require(
                "scenario",
                area.Scenarios.Where(name => !IssueScenarios.IsAllowed(name)),
                [.. ScenarioCatalogue.All.Select(scenario => scenario.Name)]);

            void Require(string what, IEnumerable<string> names, List<string> known)
            {
                if (names.FirstOrDefault(name => !known.Contains(name)) is not { } unknown)
                    return;
                var reason = $"the quarantine of {issue.Id} names the unknown {what} {unknown}";
                throw new MalformedInputException(source, 0, $"{reason}; valid names are {string.Join(", ", known)}");
            }
        }
    }

    public static List<string> FindCheckers()
    {
        var settings = new PlanSettings
        {
            Nodes = 1,
            TimeLimit = TimeSpan.Zero,
            Rate = 1,
            Concurrency = 1,
            Workload = string.Join(',', Workloads),
            Faults = [],
            SnapshotCount = 1,
        };
        var plan = new Plan { Version = Plan.CurrentVersion, Seed = 1, Settings = settings, Steps = [] };
        using var workload = WorkloadCatalogue.Create(plan, TimeProvider.System);
        return [.. workload.Checkers.Select(checker => checker.Name).Union(CommonCheckers, StringComparer.Ordinal)];
    }
}

using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

/// <summary>The names that a scenario file may use. Its reader, its writer and its schema all take them from here.</summary>
internal static class ScenarioNames
{
    /// <summary>
    /// Plan settings that a file cannot set, because they come from the steps, command line or generator.
    /// </summary>
    private static readonly string[] DerivedSettings = ["faults", "every-phase", "named-faults", "captures", "defect"];

    public static JsonSerializerOptions Json { get; } = PlanFile.Options(FaultCatalogue.All);

    public static ImmutableArray<string> Actions { get; } = [.. RolloutAction.InOrder, .. RolloutAction.Afterwards];

    public static IEnumerable<JsonPropertyInfo> Settings =>
        FieldsOf(typeof(PlanSettings)).Where(setting => !DerivedSettings.Contains(setting.Name, StringComparer.Ordinal));

    /// <summary>Every checker of any workload.</summary>
    public static ImmutableArray<string> Checkers => CheckersOf(string.Join(',', WorkloadCatalogue.All.Select(kind => kind.Name)));

    /// <summary>The checkers of a run with these workloads.</summary>
    /// <exception cref="PlanException">A workload is unknown.</exception>
    public static ImmutableArray<string> CheckersOf(string workloads)
    {
        var plan = new Plan { Version = Plan.CurrentVersion, Seed = 1, Settings = ScenarioSetup.Usual with { Workload = workloads }, Steps = [] };
        using var workload = WorkloadCatalogue.Create(plan, TimeProvider.System);
        string[] ofRuns =
        [
            "live", ProgressChecker.Title, CompactionChecker.Title, "persistent-errors", "availability",
            "refusals", "admin", KeyOperationChecker.Title, ProbeChecker.Title, ActionChecker.Title,
            StallChecker.Title, LeakChecker.Title, CollectionChecker.Title, KeyServiceChecker.Title,
            ErrorCodeChecker.Title, ShardChecker.Title, CoverageChecker.Title, RolloutChecker.Title,
        ];
        return [.. workload.Checkers.Concat(DiskAudit.Checkers).Select(checker => checker.Name).Union(ofRuns, StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    /// <summary>
    /// Returns the expectations that have a checker under these workloads. Each checker serves only the first
    /// expectation that names it.
    /// </summary>
    public static List<Expectation> Checked(IEnumerable<Expectation> expectations, string workloads)
    {
        var free = CheckersOf(workloads).ToHashSet(StringComparer.Ordinal);
        return [.. expectations.Where(expectation => free.RemoveWhere(expectation.Checkers.Contains) > 0)];
    }

    public static IEnumerable<JsonPropertyInfo> FieldsOf(Type type) =>
        Json.GetTypeInfo(type).Properties.Where(property => property.Set is not null);

    /// <summary>Returns the fault properties that a step's <c>with</c> field may set.</summary>
    public static IEnumerable<JsonPropertyInfo> ParametersOf(Type fault) => FieldsOf(fault).Where(property => property.Name != "targets");

    /// <exception cref="PlanException">A name is not among the known ones.</exception>
    public static void Require(string what, IEnumerable<string> names, IEnumerable<string> known)
    {
        var all = known.ToList();
        if (names.FirstOrDefault(name => !all.Contains(name, StringComparer.Ordinal)) is { } unknown)
            throw new PlanException($"unknown {what} \"{unknown}\"; {(all.Count == 0 ? "there are none" : $"use one of {string.Join(", ", all)}")}.");
    }
}

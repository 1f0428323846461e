using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Swarms;

namespace Elastickv.Jepsen.Harness.Records.Situations;

/// <summary>
/// Lists a plan's cluster settings, key operations, workloads and faults, each of which a nightly campaign should
/// cover.
/// </summary>
internal static class PlanFeatures
{
    public static IEnumerable<string> Of(Plan plan)
    {
        var settings = plan.Settings;
        string[] cluster =
        [
            $"nodes {settings.Nodes}", $"key service {settings.KekService}", $"upgrade {settings.Upgrades}",
            $"value size {settings.ValueSize}", .. settings.NodeEnv.Keys, .. settings.NodeArgs,
            SwarmSettings.IsBulky(settings) ? "snapshots of several chunks" : "small snapshots",
        ];
        var operations = plan.Steps.OfType<RolloutStep>()
            .Select(step => settings.GroupCount > 1 ? $"{step.Action} in groups" : step.Action);
        return cluster.Concat(operations).Concat(settings.Workload.Split(','))
            .Union(PlanBuilder.ListFaults(plan.Steps), StringComparer.Ordinal);
    }
}

using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>How the nodes of a comparison are started, and what their stored answers therefore depend on.</summary>
internal static class TwinSetup
{
    /// <summary>Runs with faults cannot draw it, because it lets a retried write take effect twice.</summary>
    private static readonly SettingRow NoDeduplication = new()
    {
        Name = "no-deduplication",
        Env = ImmutableSortedDictionary<string, string>.Empty
            .Add("ELASTICKV_REDIS_ONEPHASE_DEDUP", "0").Add("ELASTICKV_DYNAMODB_ONEPHASE_DEDUP", "0"),
    };

    /// <summary>On two cores, elastickv would refuse a fifth script at a time.</summary>
    public static PlanSettings AdmitClients(PlanSettings settings) => settings with
    {
        NodeEnv = settings.NodeEnv.SetItem("ELASTICKV_REDIS_HEAVY_COMMAND_SLOTS", $"{4 * ClusterTwin.Clients}")
            .SetItems(settings.NodeEnv),
    };

    /// <summary>The optional settings that a single node of the base takes, and that override no other.</summary>
    public static List<SettingRow> ListSettings(PlanSettings settings, ICluster baseline)
    {
        var tuning = AdmitClients(settings).Tuning;
        var taken = tuning.ExtraArguments.Select(SettingRow.FlagOf).Concat(tuning.ExtraVariables.Keys)
            .Concat(settings.NodeSettings.SelectMany(row => row.Knobs)).ToHashSet(StringComparer.Ordinal);
        var all = settings.UserSettings
            .UnionBy(SettingTable.Shipped.Prepend(NoDeduplication), row => row.Name, StringComparer.Ordinal);
        return
        [
            .. from row in all
               where row.MinGroups <= 1 && !taken.Overlaps(row.Knobs)
                   && !settings.Avoid.Any(avoidance => avoidance.Settings.Contains(row.Name))
                   && row.Args.Where(word => word.StartsWith('-')).Select(SettingRow.FlagOf)
                       .All(baseline.Flags.Contains)
               select row,
        ];
    }

    /// <summary>The file of the base's answers; null if none are kept.</summary>
    public static string? FindAnswers(TwinRequest request)
    {
        if (request is not { BaseFolder: { } folder, Base: { } build, BaselineSettings: var settings })
            return null;
        var conditions = JsonSerializer.SerializeToUtf8Bytes(new
        {
            Subjects.SuiteVersion,
            build.Driver,
            settings.Tuning,
            Settings = settings.NodeSettings.Concat(settings.UserSettings),
            Variables = Environment.GetEnvironmentVariables().Keys.Cast<string>()
                .Where(name => name.StartsWith("ELASTICKV_", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .Select(name => $"{name}={Environment.GetEnvironmentVariable(name)}"),
        });
        return Path.Combine(folder, $"answers-{Convert.ToHexStringLower(SHA256.HashData(conditions))[..16]}.bin");
    }
}

using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Chooses the node settings of a differential test and the matching response cache file.</summary>
internal static class TwinSetup
{
    /// <summary>
    /// A setting that disables write deduplication. Runs with faults cannot use it, because a retried write could apply
    /// twice.
    /// </summary>
    private static readonly SettingRow NoDeduplication = new()
    {
        Name = "no-deduplication",
        Env = ImmutableSortedDictionary<string, string>.Empty
            .Add(Variables.RedisDeduplication, "0").Add(Variables.DynamoDeduplication, "0"),
    };

    /// <summary>
    /// Raises elastickv's limit on concurrent heavy commands, which on two cores rejects a fifth script.
    /// </summary>
    public static PlanSettings AdmitClients(PlanSettings settings) => settings with
    {
        NodeEnv = settings.NodeEnv.SetItem(Variables.HeavyCommandSlots, $"{4 * ClusterTwin.Clients}")
            .SetItems(settings.NodeEnv),
    };

    /// <summary>
    /// Returns the optional settings that a single base node supports and that conflict with no configured one.
    /// </summary>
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

    /// <summary>Returns the path of the base build's cached responses; null if caching is off.</summary>
    public static string? GetResponseCachePath(TwinRequest request)
    {
        if (request is not { BaseFolder: { } folder, Base: { } build, BaselineSettings: var settings })
            return null;
        var conditions = JsonSerializer.SerializeToUtf8Bytes(new
        {
            Subjects.SuiteVersion,
            build.Driver,
            settings.Tuning,
            settings.KekService,
            settings.Features,
            Settings = settings.NodeSettings.Concat(settings.UserSettings),
            Variables = Environment.GetEnvironmentVariables().Keys.Cast<string>()
                .Where(name => name.StartsWith(Variables.Prefix, StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .Select(name => $"{name}={Environment.GetEnvironmentVariable(name)}"),
        });
        return Path.Combine(folder, $"answers-{Convert.ToHexStringLower(SHA256.HashData(conditions))[..16]}.bin");
    }
}

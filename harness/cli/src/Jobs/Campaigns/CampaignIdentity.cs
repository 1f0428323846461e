using System.Security.Cryptography;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Builds;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Fingerprints a campaign's runs, node builds and suite build. An interrupted campaign resumes only if the fingerprint
/// matches; budget and waivers may differ.
/// </summary>
internal static class CampaignIdentity
{
    public const string Suite = "suite", Runs = "runs", KnownIssues = "known-issues";
    public const string SharedSuite = "suite version", SharedKnownIssues = "known issues";

    private static readonly Type[] OneTypePerAssembly =
        [typeof(CampaignIdentity), typeof(Campaign), typeof(Verdict), typeof(FaultCatalogue), typeof(WorkloadCatalogue)];

    public static async Task<IReadOnlyDictionary<string, string>> OfAsync(CampaignOrder order, CancellationToken stop)
    {
        var identity = new SortedDictionary<string, string>(StringComparer.Ordinal)
        {
            ["version"] = $"{CampaignFolder.CurrentVersion}",
            ["campaign"] = order.Campaign.Name,
            ["shard"] = $"{order.Shard}",
            [Runs] = Digest(order.Campaign.Runs, run => $"{run.Command} {order.Campaign.AcceptsKnown}"),
            [KnownIssues] = Digest(JsonSerializer.SerializeToUtf8Bytes(order.KnownIssues.Issues)),
            [Suite] = string.Join(' ', OneTypePerAssembly.Select(type => type.Module.ModuleVersionId)),
        };

        // Runs at instrumentation points are not planned yet.
        if (order.Points is { } points)
        {
            var aimed =
                points.Delayed.Select(point => point.Site.Name).Concat(order.Subjects[0].GetReplayArguments(upgrades: false));
            identity["options or diff"] = Digest(JsonSerializer.SerializeToUtf8Bytes(aimed));
        }

        foreach (var subject in order.Subjects)
        {
            identity[$"node {subject.DriverName}"] = await Subjects.IdentifyAsync(subject.Node, null, stop) ?? "";
            if (subject.Node.Previous is { } previous)
                identity["previous build"] =
                    await Subjects.IdentifyAsync(subject.Node with { Node = previous, IsNamed = true }, null, stop)
                        ?? "";
        }

        return identity;
    }

    /// <summary>
    /// Returns the fingerprint that all shards must share. It excludes paths and anything that varies between builds of
    /// the same commit.
    /// </summary>
    public static IReadOnlyDictionary<string, string> SharedByShards(CampaignOrder order, IReadOnlyDictionary<string, string> identity)
    {
        var shared = new SortedDictionary<string, string>(StringComparer.Ordinal)
        {
            ["planned runs (seed, files, options, or what the machines can do)"] =
                Digest(order.ListedRuns, run => run.Id),
            ["completeness"] = $"{order.Campaign.IsComplete}",
            [SharedKnownIssues] = $"{identity[KnownIssues]} {order.Campaign.AcceptsKnown}",
            [SharedSuite] = Subjects.SuiteVersion,
        };
        foreach (var subject in order.Subjects)
        {
            shared[$"node build ({subject.DriverName})"] = subject.Node.IsNamed
                ? identity[$"node {subject.DriverName}"].Split(BuildFile.Unidentified)[0]
                : "reference";
        }

        if (order.IsSeparate)
            shared["--separate"] = "given";
        if (order.LastGood is { } lastGood)
            shared["--last-good"] = lastGood.Node.Commit ?? "given";
        return shared;
    }

    /// <summary>
    /// Explains why the latest campaign with this name and shard cannot be resumed. Returns null if it finished or none
    /// exists.
    /// </summary>
    public static string? WhyNotResumed(string store, IReadOnlyDictionary<string, string> identity) =>
        FindUnfinished(store, identity) is var (folder, changed)
            ? $"not resuming {folder.Root}, because these have changed: {string.Join(", ", changed)}"
            : null;

    /// <summary>
    /// Returns the latest campaign with this name and shard, and the parts of its fingerprint that differ. Returns null
    /// if it finished or none exists.
    /// </summary>
    public static (CampaignFolder Folder, List<string> Changed)? FindUnfinished(
        string store, IReadOnlyDictionary<string, string> identity)
    {
        foreach (var folder in CampaignFolder.All(store))
        {
            var earlier = ReadOrder(folder);
            var changed = identity.Keys.Union(earlier.Keys, StringComparer.Ordinal)
                .Where(key => earlier.GetValueOrDefault(key) != identity.GetValueOrDefault(key)).ToList();
            if (!changed.Contains("campaign") && !changed.Contains("shard"))
                return folder.IsOver ? null : (folder, changed);
        }

        return null;
    }

    private static Dictionary<string, string> ReadOrder(CampaignFolder folder)
    {
        try
        {
            return JsonSerializer.Deserialize<Dictionary<string, string>>(File.ReadAllText(folder.Order)) ?? [];
        }
        catch (JsonException)
        {
            // A suite that was killed while it wrote the file had not begun any run.
            return [];
        }
    }

    /// <summary>Hashes the runs' names and plans, so that a changed scenario file is detected.</summary>
    private static string Digest(IEnumerable<CampaignRun> runs, Func<CampaignRun, string> name) =>
        Digest(JsonSerializer.SerializeToUtf8Bytes(runs.Select(run => $"{name(run)} {Digest(PlanFile.Bytes(run.Plan))}")));

    private static string Digest(ReadOnlySpan<byte> content) => Convert.ToHexStringLower(SHA256.HashData(content));
}

using System.Security.Cryptography;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Fingerprints a campaign's runs, node builds and suite build. An interrupted campaign resumes only if the fingerprint
/// matches; budget and waivers may differ.
/// </summary>
internal static class CampaignIdentity
{
    public static async Task<IReadOnlyDictionary<string, string>> OfAsync(CampaignOrder order, CancellationToken stop)
    {
        var identity = new SortedDictionary<string, string>(StringComparer.Ordinal)
        {
            ["version"] = $"{CampaignFolder.CurrentVersion}",
            ["campaign"] = order.Campaign.Name,
            ["shard"] = $"{order.Shard}",
            ["runs"] = Digest(order.Campaign.Runs, run => run.Command),
            ["known-issues"] = Digest(JsonSerializer.SerializeToUtf8Bytes(order.KnownIssues.Issues)),
            ["suite"] = string.Join(' ', new[] { typeof(CampaignIdentity), typeof(Campaign), typeof(Verdict), typeof(FaultCatalogue), typeof(WorkloadCatalogue) }.Select(type => type.Module.ModuleVersionId)),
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
            identity[$"node {subject.DriverName}"] = await Subjects.DigestAsync(subject.Node, engine: null, stop) ?? "";
            if (subject.Node.Previous is { } previous)
                identity["previous build"] =
                    await Subjects.DigestAsync(subject.Node with { Node = previous, IsNamed = true }, null, stop) ?? "";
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
            ["planned runs (seed, files, options, or what the machines can do)"] = Digest(order.AllRuns, run => run.Id),
            ["completeness"] = $"{order.Campaign.IsComplete}",
            ["known issues"] = $"{identity["known-issues"]} {order.Campaign.AcceptsKnown}",
            ["suite version"] = Subjects.SuiteVersion,
        };
        foreach (var subject in order.Subjects)
            shared[$"node build ({subject.DriverName})"] = subject.Node.IsNamed ? identity[$"node {subject.DriverName}"] : "reference";
        if (order.IsSeparate)
            shared["--separate"] = "given";
        return shared;
    }

    /// <summary>
    /// Explains why the latest campaign with this name and shard cannot be resumed. Returns null if it finished or none
    /// exists.
    /// </summary>
    public static string? WhyNotResumed(string store, IReadOnlyDictionary<string, string> identity)
    {
        foreach (var folder in CampaignFolder.All(store))
        {
            var earlier = ReadOrder(folder);
            var changed = identity.Keys.Where(key => earlier.GetValueOrDefault(key) != identity[key]).ToList();
            if (!changed.Contains("campaign") && !changed.Contains("shard"))
                return folder.IsOver ? null : $"not resuming {folder.Root}, because these have changed: {string.Join(", ", changed)}";
        }

        return null;
    }

    /// <summary>Makes the latest unfinished campaign resumable if only the suite's build has changed.</summary>
    /// <returns>A note for the user; null if there is no such campaign.</returns>
    public static string? AdoptFromOtherSuite(string store, IReadOnlyDictionary<string, string> identity)
    {
        foreach (var folder in CampaignFolder.All(store).Take(1).Where(latest => !latest.IsOver))
        {
            var earlier = ReadOrder(folder);
            if (earlier.Count != identity.Count || identity.Except(earlier).ToList() is not [{ Key: "suite" }])
                continue;
            AtomicFile.Write(folder.Order, stream => JsonSerializer.Serialize(stream, identity));
            return "another version of the suite checked the finished runs; remove that folder to repeat them";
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

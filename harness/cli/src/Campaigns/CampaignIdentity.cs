using System.Security.Cryptography;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>
/// Everything that decides what a run is worth: what is run, on which node, judged by which suite. A campaign that was
/// cut off goes on only where all of it is the same; the budget and the waivers may differ.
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
            ["runs"] = Digest(JsonSerializer.SerializeToUtf8Bytes(order.Campaign.Runs.Select(run => run.Command))),
            ["known-issues"] = Digest(JsonSerializer.SerializeToUtf8Bytes(order.KnownIssues.Issues)),
            ["suite"] = string.Join(' ', new[] { typeof(CampaignIdentity), typeof(Campaign), typeof(Verdict), typeof(FaultCatalogue), typeof(WorkloadCatalogue) }.Select(type => type.Module.ModuleVersionId)),
        };
        foreach (var subject in order.Subjects)
            identity[$"node {subject.DriverName}"] = await Subjects.DigestAsync(subject.Node, engine: null, stop) ?? "";
        return identity;
    }

    private static string Digest(ReadOnlySpan<byte> content) => Convert.ToHexStringLower(SHA256.HashData(content));
}

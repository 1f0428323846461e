using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;
using StackExchange.Redis;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Packages.Tests;

/// <summary>The examples of the packages' page. The suite's own tests compile this file too.</summary>
internal static class Examples
{
    public static async Task<Verdict?> CheckHistoryAsync(string path)
    {
        try
        {
            using var input = HistoryInput.Open(path);
            var model = HistoryModelCatalogue.Find("register")!;
            var judge = new HistoryJudge(model, SearchLimits.Default, TimeProvider.System);
            var judgement = await judge.JudgeAsync(input, consistency: null, CancellationToken.None);
            return judgement.Report.Result.Verdict;
        }
        catch (FormatException error) when (error is MalformedInputException or MalformedHistoryException)
        {
            return null;
        }
    }

    public static ImmutableArray<CheckResult> AuditDisk(string folder, byte[] kek, byte[] secret)
    {
        var run = new RunRecord
        {
            History = new History([]),
            Nodes = ["n1"],
            Disks = [FolderImage.Read("n1", "final", folder)],
            Kek = kek,
            PhasesReached = ["phase0", "bootstrapped", "phase1", "phase2"],
            Canaries = [new Canary("phase2", "some-key", secret, Acked: true)],
        };
        return DiskAudit.Run(run, CancellationToken.None);
    }

    public static async Task<string?> WriteAndReadAsync(string image)
    {
        await using var cluster = new ElastickvClusterBuilder(image)
            .WithNodes(3)
            .WithEncryption()
            .WithCleanUp(false) // Needs no image for the resource reaper.
            .Build();
        await cluster.StartAsync();
        await using var first = await ConnectionMultiplexer.ConnectAsync(cluster.Nodes[0].ConnectionString);
        await using var last = await ConnectionMultiplexer.ConnectAsync(cluster.Nodes[2].ConnectionString);
        await first.GetDatabase().ExecuteAsync("SET", "a", "1");
        return (string?)await last.GetDatabase().ExecuteAsync("GET", "a");
    }
}

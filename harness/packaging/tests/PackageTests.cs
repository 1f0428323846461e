using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;
using StackExchange.Redis;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Packages.Tests;

public sealed class PackageTests
{
    [TestCase(2, Verdict.Valid)]
    [TestCase(1, Verdict.Invalid)]
    public async Task The_checker_tells_a_current_read_from_a_stale_one(int read, Verdict expected)
    {
        var history = $$"""
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 0, :type :invoke, :f :write, :value 2}
            {:process 0, :type :ok, :f :write, :value 2}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value {{read}}}
            """;
        using var input = HistoryInput.Read(new MemoryStream(Encoding.UTF8.GetBytes(history)), "history.edn");
        var judge = new HistoryJudge(HistoryModelCatalogue.Find("register")!, SearchLimits.Default, TimeProvider.System);

        var judgement = await judge.JudgeAsync(input, consistency: null, CancellationToken.None);

        Assert.That(judgement.Report.Result.Verdict, Is.EqualTo(expected));
    }

    [Test]
    public async Task The_Testcontainers_module_starts_a_cluster_that_replicates_a_write()
    {
        await using var cluster = new ElastickvClusterBuilder("elastickv-jepsen/node")
            .WithNodes(3)
            .WithEncryption()
            .WithCleanUp(false)
            .Build();
        await cluster.StartAsync();
        await using var first = await ConnectionMultiplexer.ConnectAsync(cluster.Nodes[0].ConnectionString);
        await using var last = await ConnectionMultiplexer.ConnectAsync(cluster.Nodes[2].ConnectionString);

        await first.GetDatabase().ExecuteAsync("SET", "a", "1");

        Assert.That($"{await last.GetDatabase().ExecuteAsync("GET", "a")}", Is.EqualTo("1"));
    }
}

using System.Diagnostics;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Serving;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

/// <summary>
/// Times the commands that read stored results: on a real pull request, and on ten and a hundred times its runs.
/// </summary>
[Explicit("It measures, and asserts no time: make bench runs it.")]
[Category("Measurement")]
internal sealed class StoreMeasurement
{
    private const string Recorded = "red-pull-request-19a4c090";

    private static readonly int[] Sizes = [1, 10, 100];

    [Test]
    public async Task Measure()
    {
        using var folder = new TestFolder();
        await Checkout.RunAsync("tar", "-xf", "harness/cli/tests/Campaigns/pull-requests.tar.xz", "-C", folder.Path);
        var real = ShardSearch.Read(folder.At(Recorded), FaultCatalogue.All).Single();
        var runs = real.All<JournalRecord.RunEnded>().Count();
        foreach (var size in Sizes)
            await FillStoreAsync(folder.At($"{size}"), real, size);

        await TimeAsync("merge", store => RunAsync(1, "merge", $"{store}/campaigns", "--out", $"{store}-merged"));
        await TimeAsync("trends", store => RunAsync(0, "trends", "--store", store, "--last", "100000"));
        await TimeAsync("serve", OpenFirstPageAsync);

        async Task TimeAsync(string name, Func<string, Task> work)
        {
            // The first call compiles the code.
            await work(folder.At("1"));
            var seconds = new List<double>();
            foreach (var size in Sizes)
            {
                var clock = Stopwatch.StartNew();
                await work(folder.At($"{size}"));
                seconds.Add(clock.Elapsed.TotalSeconds);
            }

            var times = Sizes.Zip(seconds, (size, took) =>
                $"{size * runs} runs in {took:0.00} s ({took / seconds[0]:0.0} x)");
            await TestContext.Progress.WriteLineAsync($"  stored: {name}: {string.Join(", ", times)}");
        }
    }

    private static async Task RunAsync(int code, params string[] words)
    {
        var run = await CommandLineRun.OfAsync(words);
        Assert.That(run.Code, Is.EqualTo(code), run.Error);
    }

    private static async Task OpenFirstPageAsync(string store)
    {
        await using var server = await StoreServer.StartAsync(store, archive: null, port: 0);
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = server.Address };
        foreach (var path in (string[])["/", "/api/store"])
            await client.GetStringAsync(new Uri(path, UriKind.Relative));
        Assert.That(await client.GetStringAsync(new Uri("/api/runs", UriKind.Relative)), Does.Contain("dense-aws"));
    }

    /// <summary>Stores the real campaign as each of several shards, with other seeds and no histories.</summary>
    private static async Task FillStoreAsync(string path, StoredJournal real, int shards)
    {
        var source = new CampaignFolder(real.Folder, IsResumed: true);
        var (store, time) = (new RunStore(path), DateTimeOffset.UnixEpoch);
        foreach (var number in Enumerable.Range(1, shards))
        {
            var order = new Dictionary<string, string>(StringComparer.Ordinal) { ["shard"] = $"{number}/{shards}" };
            var folder = CampaignFolder.Open(path, order, time = time.AddMinutes(1));
            var plan = real.Plan! with
            {
                Campaign = real.Plan!.Campaign with { Runs = [.. real.Plan.Campaign.Runs.Select(Reseed)] },
                Origin = real.Plan.Origin with { Shard = new(number, shards) },
            };
            List<JournalRecord> records = [plan, .. real.All<JournalRecord.Answered>()];
            foreach (var outcome in real.All<JournalRecord.RunEnded>())
            {
                var (run, copy) = (Reseed(outcome.Run), store.Create(outcome.Run.Name, time = time.AddMinutes(1)));
                await File.WriteAllBytesAsync(copy.Plan, PlanFile.Bytes(run.Plan));
                File.Copy(RunLocator.VerdictCopy(source, outcome.Entry.Folder!), copy.Verdict);
                records.Add(outcome with { Run = run, Entry = outcome.Entry with { Id = run.Id, Folder = copy.Root } });
                var stored = StoredRun.Load(copy.Root, FaultCatalogue.All);

                // The archive tells runs apart by the first line of their timeline.
                await File.WriteAllTextAsync(copy.Timeline, $"{time:O}");
                await new SqliteArchive(store.Archive).AddAsync(RunExtract.Of(stored, outcome.Verdict!), default);
                File.Delete(copy.Timeline);
            }

            JournalSample.Write(folder, [.. records, JournalSample.End]);
            folder.Close();

            CampaignRun Reseed(CampaignRun run) => run with { Plan = run.Plan with { Seed = (ulong)number } };
        }
    }
}

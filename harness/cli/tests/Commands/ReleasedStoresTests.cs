using System.IO.Compression;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>Stores that released versions of the suite wrote.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Recorded")]
internal sealed class ReleasedStoresTests : IDisposable
{
    private static readonly string Fixtures = Path.Combine(Checkout.Root, "harness/cli/tests/Fixtures");

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    private string Store => Path.Combine(_folder, "store");

    private RunFolder Run => new(Path.Combine(Store, "latest"));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [TestCase("store-529d455-valid", 0)]
    [TestCase("store-529d455-invalid", 1)]
    [TestCase("store-f87a7f5-valid", 0)]
    [TestCase("store-8ca28e62-valid", 0)]
    [TestCase("store-8ca28e62-invalid", 1)]
    [TestCase("store-d875bd25-valid", 0)]
    [TestCase("store-d875bd25-invalid", 1)]
    [TestCase("store-8bf067f7-valid", 0)]
    [TestCase("store-8bf067f7-invalid", 1)]
    [TestCase("store-bdf70182-valid", 0)]
    [TestCase("store-bdf70182-invalid", 1)]
    [TestCase("store-5b5d4c82-valid", 0)]
    [TestCase("store-19a4c090-invalid", 1)]
    [TestCase("store-31a20aa8-valid", 0)]
    [TestCase("store-31a20aa8-invalid", 1)]
    [TestCase("store-b4cddc2c-valid", 0)]
    [TestCase("store-b4cddc2c-invalid", 1)]
    [TestCase("store-820097ed-invalid", 1)]
    public async Task A_released_run_keeps_its_verdict(string name, int code)
    {
        await UnpackAsync(name);

        var judged = await CommandLineRun.OfAsync("judge", Run.Root);
        var trends = await CommandLineRun.OfAsync("trends", "--store", Store);

        Assert.Multiple(() =>
        {
            Assert.That(judged.Code, Is.EqualTo(code), judged.Output + judged.Error);
            Assert.That(trends.Output, Does.StartWith("1 run ").And.Contains(code == 0 ? "1 valid" : "1 invalid"));
        });
    }

    [Test]
    public async Task A_released_campaign_with_stages_is_merged_and_its_run_checked_again(
        [Values("31a20aa8", "b4cddc2c")] string release)
    {
        await UnpackAsync($"store-{release}-valid");
        var run = Directory.GetDirectories(Path.Combine(Store, "short"), "2*").Single();

        var merged = await CommandLineRun.OfAsync("merge", Store, "--out", Path.Combine(_folder, "merged"));
        var judged = await CommandLineRun.OfAsync("judge", run);

        Assert.That((merged.Code, judged.Code), Is.EqualTo((0, 0)), merged.Error + judged.Error);
        Assert.That(merged.Output, Does.Contain("1 valid"));
    }

    [TestCase("20270105T144618.720Z")]
    [TestCase("20270105T144651.875Z")]
    public async Task A_released_campaign_and_a_nightly_with_a_last_good_build_still_pass(string campaign)
    {
        await UnpackAsync("store-820097ed-valid");

        var merged = await CommandLineRun.OfAsync(
            "merge", Path.Combine(Store, "campaigns", campaign), "--out", Path.Combine(_folder, "merged"));
        var judged = await CommandLineRun.OfAsync("judge", Path.Combine(Store, "short/20270105T144618.994Z"));

        Assert.That((merged.Code, judged.Code), Is.EqualTo((0, 0)), merged.Output + merged.Error + judged.Error);
    }

    [Test]
    public void The_last_release_has_a_store()
    {
        var commit = File.ReadLines(Path.Combine(Checkout.Root, "harness/packaging/releases")).Last().Split(' ')[1];

        Assert.That(Directory.GetFiles(Fixtures, $"store-{commit[..7]}*"), Is.Not.Empty);
    }

    [Test]
    public async Task A_released_comparison_loads_without_loss_and_appears_in_the_reports()
    {
        await UnpackAsync("store-d875bd25-invalid");
        var path = Path.Combine(Run.Root, "comparison.json");
        var stored = await File.ReadAllTextAsync(path);
        File.Delete(Run.Summary);
        File.Delete(Run.Report);

        await CommandLineRun.OfAsync("judge", Run.Root);
        ComparisonFile.Write(Run, ComparisonFile.Read(Run)!);

        Assert.That(FindLostFields(stored, await File.ReadAllTextAsync(path)), Is.Empty);
        Assert.That(
            await File.ReadAllTextAsync(Run.Summary),
            Does.Contain("new (your change: 4 of 4 runs; base: 0 of 4): cleartext: store"));
        Assert.That(ReadReportContent(), Does.Contain("Worse than the base build"));
    }

    [Test]
    public async Task Released_base_results_load_without_losing_fields()
    {
        await UnpackAsync("store-d875bd25-invalid");
        var path = Directory.GetFiles(Path.Combine(Store, "base-results"), "*.jsonl", SearchOption.AllDirectories)[0];
        var copy = Path.Combine(_folder, "copy.jsonl");

        CacheFile.Read<RunSample>(path).ForEach(result => CacheFile.Append(copy, result));

        var (stored, copied) = (await File.ReadAllLinesAsync(path), await File.ReadAllLinesAsync(copy));
        Assert.That(stored.Zip(copied, FindLostFields).ToList(), Has.Count.EqualTo(4).And.All.Empty);
    }

    [Test]
    public async Task A_released_campaign_names_its_build_with_or_without_its_runs()
    {
        await UnpackAsync("store-8ca28e62-campaign");
        var campaign = CampaignFolder.All(Store).Single();

        var whole = SubjectFile.Read(campaign);
        File.Delete(campaign.RunList);
        var alone = SubjectFile.Read(campaign);
        SubjectFile.Write(campaign, whole);

        Assert.That(whole.Subjects, Has.Length.EqualTo(1));
        Assert.That((alone.IsReference, alone.Subjects[0].Digest), Is.EqualTo((true, whole.Subjects[0].Digest)));
        Assert.That(SubjectFile.Read(campaign).Facts, Is.EqualTo(whole.Facts));
    }

    [Test]
    public async Task A_released_campaign_is_merged_and_serves_as_a_baseline()
    {
        await UnpackAsync("store-8ca28e62-campaign");

        var merged = await CommandLineRun.OfAsync(
            "merge", Store, "--baseline", Store, "--out", Path.Combine(_folder, "merged"));
        var judged = await CommandLineRun.OfAsync("judge", Run.Root);

        Assert.That((merged.Code, judged.Code), Is.EqualTo((0, 0)), merged.Error + judged.Error);
        Assert.That(merged.Output, Does.Contain("2 valid").And.Contain("0 new"));
    }

    [TestCase("\"folder\":null,\"error\":\"no free port\"", 255)]
    [TestCase("\"folder\":\"lost/run\",\"error\":null", 2)]
    public async Task A_merge_without_verdicts_fails_only_if_no_run_was_carried_out(string fields, int code)
    {
        await UnpackAsync("store-8ca28e62-campaign");
        var campaign = CampaignFolder.All(Store).Single();
        File.Delete(Path.Combine(campaign.Root, "under-way.json"));
        await File.WriteAllLinesAsync(
            campaign.RunList,
            [$$"""{"id":"rollout-quiet registers process seed 1","seconds":1,{{fields}} }"""]);

        var merged = await CommandLineRun.OfAsync("merge", Store, "--out", Path.Combine(_folder, "merged"));

        Assert.That((merged.Code, merged.Error), Is.EqualTo((code, "")), merged.Output);
    }

    [TestCase("\"mechanism\": \"cleartext\", \"message\": \"is in clear, though\"", 0)]
    [TestCase("\"signature\": \"cleartext: store\"", 2)]
    public async Task A_known_issue_keeps_the_exit_code_of_the_release_that_it_was_written_for(string fields, int code)
    {
        await UnpackAsync("store-f87a7f5-invalid");
        var file = Path.Combine(_folder, "known.json");
        await File.WriteAllTextAsync(file, $$"""[{"id": "k1", "link": "", {{fields}} }]""");

        var judged = await CommandLineRun.OfAsync("judge", Run.Root, "--known-issues", file, "--accept-known");

        Assert.That(judged.Code, Is.EqualTo(code), judged.Output + judged.Error);
        Assert.That(judged.Output, Does.Contain("symptom alone"));
    }

    [Test]
    public async Task A_compacted_run_has_the_same_findings_and_its_output_ends_with_the_verdict()
    {
        await UnpackAsync("store-529d455-invalid");
        await CommandLineRun.OfAsync("judge", Run.Root);
        var (verdict, size) = (ReadVerdict(), FolderSize.Measure(Run.Root));

        var compacted = await CommandLineRun.OfAsync("compact", Run.Root);
        var lines = (await CommandLineRun.OfAsync("judge", Run.Root)).Output.TrimEnd().Split('\n');

        Assert.Multiple(() =>
        {
            Assert.That(FolderSize.Measure(Run.Root), Is.LessThan(size / 2), compacted.Error);
            Assert.That(ReadVerdict(), Is.EqualTo(verdict));
            Assert.That(lines, Has.Length.LessThanOrEqualTo(25));
            Assert.That(lines[^1], Does.StartWith("INVALID"));
        });
    }

    [Test]
    public async Task A_run_whose_disks_were_pruned_keeps_its_stored_verdict()
    {
        await UnpackAsync("store-f87a7f5-valid");
        Directory.Delete(Run.Captures, recursive: true);
        Directory.Delete(Run.Nodes, recursive: true);
        var stored = await File.ReadAllBytesAsync(Run.Verdict);

        var judged = await CommandLineRun.OfAsync("judge", Run.Root);

        Assert.Multiple(() =>
        {
            Assert.That(judged.Code, Is.Zero);
            Assert.That(judged.Output, Does.Contain("were removed"));
            Assert.That(File.ReadAllBytes(Run.Verdict), Is.EqualTo(stored));
        });
    }

    [Test]
    public async Task A_store_without_its_hidden_files_is_archived_and_trends_asks_to_judge_old_verdicts()
    {
        await UnpackAsync("store-529d455-invalid");
        File.Delete(Path.Combine(Store, ".lock"));
        File.Delete(Run.Root);

        var archived = await CommandLineRun.OfAsync("archive", Store);
        var trends = await CommandLineRun.OfAsync("trends", "--store", Store);

        Assert.Multiple(() =>
        {
            Assert.That(archived.Output, Does.Contain("1 archived"), archived.Error);
            Assert.That(trends.Output, Does.Contain("judge it first").And.Not.Contain("no run has a cause"));
        });
    }

    private static List<string> FindLostFields(string stored, string rewritten) =>
    [
        .. from member in JsonNode.Parse(stored)!.AsObject()
           where !JsonNode.DeepEquals(member.Value, JsonNode.Parse(rewritten)![member.Key])
           select member.Key,
    ];

    private string ReadReportContent()
    {
        var block = File.ReadAllText(Run.Report).Split("type=\"text/plain\" id=\"content\">")[1].Split('<')[0];
        using var reader = new StreamReader(
            new DeflateStream(new MemoryStream(Convert.FromBase64String(block)), CompressionMode.Decompress));
        return reader.ReadToEnd();
    }

    /// <summary>Without the number of bytes that were searched, which depends on where the files have holes.</summary>
    private List<string> ReadVerdict() =>
        [.. File.ReadLines(Run.Verdict).Where(line => !line.Contains("\"bytes\":", StringComparison.Ordinal))];

    private async Task UnpackAsync(string name) =>
        Assert.That(
            await Checkout.RunAsync(
                "tar", "-xf", Directory.GetFiles(Fixtures, $"{name}.tar.*").Single(), "-C", _folder),
            Is.EqualTo((0, "")));
}

using System.Net;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Serving;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>What <c>serve</c> shows of results that are damaged, incomplete or of another release.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class StoredResultsTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [TestCase("runs.jsonl", "{\"id\":\"a\",\"sec\n")]
    [TestCase("runs.jsonl", "null\n")]
    [TestCase("runs.jsonl", "{}\n")]
    [TestCase("verdict.json", "{\"verdict\": \"val")]
    public void Only_the_campaign_with_a_garbled_file_is_marked_as_damaged(string file, string text)
    {
        AddCampaign("whole");
        File.WriteAllText(Path.Combine(AddCampaign("garbled"), file), text);

        var damage = CampaignCards.Read(_folder.Path, []).ToDictionary(
            card => card.Id, card => card.Damage, StringComparer.Ordinal);

        Assert.That(damage["campaigns/whole"], Is.Null);
        Assert.That(damage["campaigns/garbled"], Does.Contain($"{file} is damaged"));
    }

    [Test]
    public async Task The_reports_of_an_earlier_release_begin_with_the_way_to_renew_them(
        [Values("summary.txt", "report.html")] string file)
    {
        var campaign = AddCampaign("old");
        await File.WriteAllTextAsync(Path.Combine(campaign, file), "<body>approve it");

        var text = WebUtility.HtmlDecode(await GetAsync($"campaigns/old/{file}"));

        Assert.That(text, Does.Match("(?s)An earlier release.*elastickv-jepsen merge .*old --out .*approve it"));
    }

    [Test]
    public async Task The_reports_of_this_release_are_served_as_they_are()
    {
        var campaign = AddCampaign("new");
        var page = CampaignPage.Format(new(new("nightly", false, [CampaignSample.Run("a")]), []));
        await File.WriteAllTextAsync(Path.Combine(campaign, CampaignPage.Name), page);
        StoreSample.Write(_folder.Path, runs: 1);
        var run = new RunStore(_folder.Path).Runs.Single();
        StoreSample.Fill(run);

        Assert.That(await GetAsync("campaigns/new/summary.txt"), Is.EqualTo("VALID\n"));
        Assert.That(ReportNotice.Find(run.Root), Is.Null);
    }

    [Test]
    public async Task A_link_to_a_missing_report_leads_to_the_command_that_writes_it()
    {
        StoreSample.Write(_folder.Path, runs: 1);
        var run = new RunStore(_folder.Path).Runs.Single();

        Assert.That(await GetAsync($"{run.Label}/report.html"), Does.Contain("no report").And.Contain(" judge "));
    }

    private string AddCampaign(string name)
    {
        var campaign = Directory.CreateDirectory(_folder.At("campaigns", name)).FullName;
        File.WriteAllText($"{campaign}/order.json", """{"campaign": "nightly"}""");
        File.WriteAllText($"{campaign}/runs.jsonl", """{"id":"a seed 1","seconds":1,"error":"no node"}""" + "\n");
        File.WriteAllText($"{campaign}/verdict.json", """{"verdict": "valid", "runs": []}""");
        File.WriteAllText($"{campaign}/summary.txt", "VALID\n");
        return campaign;
    }

    private async Task<string> GetAsync(string path)
    {
        await using var server = await StoreServer.StartAsync(_folder.Path, archive: null, port: 0);
        using var client = new HttpClient { BaseAddress = server.Address };
        return await client.GetStringAsync($"/runs/{path}");
    }
}

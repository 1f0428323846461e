using System.Net;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Records.Serving;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

[FixtureLifeCycle(LifeCycle.SingleInstance)]
internal sealed class StoreServerTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly HttpClient _client = new();
    private StoreServer _server = null!;
    private RunFolder _run = null!;

    [OneTimeSetUp]
    public async Task StartAsync()
    {
        StoreSample.Write(_folder.At("store"), 4);
        _run = new RunStore(_folder.At("store")).Runs.Single(run => !File.Exists(run.Verdict));
        StoreSample.Fill(_run);
        File.WriteAllText(_folder.At("secret"), "secret");
        _server = await StoreServer.StartAsync(_folder.At("store"), archive: null, port: 0);
        _client.BaseAddress = _server.Address;
    }

    [OneTimeTearDown]
    public async Task StopAsync() => await _server.DisposeAsync();

    public void Dispose()
    {
        _client.Dispose();
        _folder.Dispose();
    }

    [Test]
    public async Task Runs_are_listed_newest_first_with_their_details()
    {
        using var runs = JsonDocument.Parse(await _client.GetStringAsync("/api/runs"));
        var (newest, second) = (runs.RootElement[0], runs.RootElement[1]);

        Assert.Multiple(() =>
        {
            Assert.That(runs.RootElement.GetArrayLength(), Is.EqualTo(4));
            Assert.That(newest.GetProperty("seed").GetString(), Is.EqualTo("3"));
            Assert.That(second.GetProperty("id").GetString(), Does.StartWith("defect-stale-read/2026"));
            Assert.That(second.GetProperty("verdict").GetString(), Is.EqualTo("invalid"));
            Assert.That(second.GetProperty("causes")[0].GetProperty("mechanism").GetString(), Is.EqualTo("cleartext"));
            Assert.That(second.GetProperty("defect").GetString(), Is.EqualTo("stale-read"));
        });
    }

    [TestCase("report.html", "text/html; charset=utf-8")]
    [TestCase("plan.json", "text/plain; charset=utf-8")]
    [TestCase("nodes/n1/report.html", "application/octet-stream")]
    public async Task Only_pages_generated_by_the_suite_are_served_as_HTML(string file, string kind)
    {
        using var answer = await _client.GetAsync($"/runs/{_run.Label}/{file}");

        Assert.That(answer.StatusCode, Is.EqualTo(HttpStatusCode.OK));
        Assert.That($"{answer.Content.Headers.ContentType}", Is.EqualTo(kind));
        Assert.That(answer.Headers.GetValues("X-Content-Type-Options"), Is.EqualTo(new[] { "nosniff" }));
    }

    [TestCase("kek")]
    [TestCase("kek-next")]
    [TestCase("data-keys.json")]
    public async Task Key_encryption_keys_are_neither_served_nor_listed(string file)
    {
        await File.WriteAllBytesAsync(Path.Combine(_run.Root, file), new byte[32]);

        using var answer = await _client.GetAsync($"/runs/{_run.Label}/{file}");

        Assert.That(answer.StatusCode, Is.EqualTo(HttpStatusCode.NotFound));
        Assert.That(await _client.GetStringAsync($"/api/files/{_run.Label}"), Does.Contain("plan.json").And.Not.Contain("kek"));
    }

    [Test]
    public async Task The_replay_command_names_the_node_that_the_run_tested()
    {
        using (var timeline = TimelineWriter.Create(_run.Timeline))
            timeline.Append(RunEvent.Of(0, RunEventKind.Note, RunNote.Node, [], new RunSubject("docker", "my/image:1") { IsNamed = true }));

        using var subject = JsonDocument.Parse(await _client.GetStringAsync($"/api/subject/{_run.Label}"));

        Assert.That(subject.RootElement.GetProperty("replay").GetString(), Does.EndWith("plan.json --image my/image:1"));
    }

    [TestCase("/runs/../secret")]
    [TestCase("/runs/%2e%2e/secret")]
    [TestCase("/runs/..%2fsecret")]
    [TestCase("/runs/%2e%2e%2fsecret")]
    [TestCase("/runs//etc/passwd")]
    [TestCase("/runs/%2fetc%2fpasswd")]
    [TestCase("/runs/RUN/nodes/n1/way-out/passwd")]
    [TestCase("/runs/RUN/%00")]
    [TestCase("/api/files/../")]
    [TestCase("/api/files/RUN/nodes/n1/way-out")]
    [TestCase("/api/speeds/..%2f../store")]
    [TestCase("/assets/..%2fpage.html")]
    public async Task Nothing_outside_the_store_is_served(string path)
    {
        // An address of .NET would resolve the dots before it is sent.
        var raw = new Uri(
            $"http://127.0.0.1:{_server.Address.Port}{path.Replace("RUN", _run.Label, StringComparison.Ordinal)}",
            new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true });

        using var answer = await _client.GetAsync(raw);

        Assert.That((int)answer.StatusCode, Is.InRange(400, 499), await answer.Content.ReadAsStringAsync());
    }

    [TestCase("evil.example", HttpStatusCode.MisdirectedRequest)]
    [TestCase("127.0.0.1.evil.example", HttpStatusCode.MisdirectedRequest)]
    [TestCase("localhost", HttpStatusCode.OK)]
    public async Task A_request_with_a_foreign_Host_header_is_rejected(string host, HttpStatusCode expected)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/runs") { Headers = { Host = host } };
        using var answer = await _client.SendAsync(request);

        Assert.That(answer.StatusCode, Is.EqualTo(expected));
    }

    [Test]
    public async Task A_folder_is_listed_without_its_links()
    {
        var entries = await _client.GetStringAsync($"/api/files/{_run.Label}/nodes/n1/");

        Assert.That(entries, Is.EqualTo("""[{"name":"report.html","size":25}]"""));
    }

    [Test]
    public async Task A_verdict_written_while_the_server_runs_appears_in_the_list()
    {
        File.Copy(new RunStore(_folder.At("store")).Runs.Single(run => run.Label.StartsWith("defect", StringComparison.Ordinal)).Verdict, _run.Verdict);
        using var runs = JsonDocument.Parse(await _client.GetStringAsync("/api/runs"));

        Assert.That(runs.RootElement.EnumerateArray().Single(run => run.GetProperty("id").GetString() == _run.Label).GetProperty("verdict").GetString(), Is.EqualTo("invalid"));
    }
}

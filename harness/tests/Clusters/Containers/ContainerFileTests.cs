using System.Formats.Tar;
using System.Text;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Tests.Clusters.Engine;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Containers;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class ContainerFileTests
{
    private const string Call = "/v1.41/containers/abc/archive";
    private FakeEngine _engine = null!;
    private EngineClient _client = null!;
    private ContainerFile _file = null!;

    [SetUp]
    public async Task Connect()
    {
        _engine = await FakeEngine.StartAsync();
        _client = await EngineClient.ConnectAsync(_engine.Address, TimeProvider.System, default);
        _file = new ContainerFile(_client, "/data/keys.json", TimeProvider.System);
    }

    [TearDown]
    public async Task Disconnect()
    {
        _client.Dispose();
        await _engine.DisposeAsync();
    }

    [Test]
    public async Task A_container_file_is_read_once_per_modification_time()
    {
        Holds("one", "2026-01-01T00:00:00.000000100Z");
        var first = (await ReadAsync(), await ReadAsync(), Reads);
        Holds("two", "2026-01-01T00:00:00.000000200Z");
        var second = (await ReadAsync(), await ReadAsync(), Reads);

        Assert.That(first, Is.EqualTo(("one", "one", 1)));
        Assert.That(second, Is.EqualTo(("two", "two", 2)));
    }

    [Test]
    public async Task Forget_forces_a_reread_despite_an_unchanged_timestamp()
    {
        Holds("one", "2026-01-01T00:00:00Z");
        await ReadAsync();
        Holds("two", "2026-01-01T00:00:00Z");

        _file.Invalidate();

        Assert.That(await ReadAsync(), Is.EqualTo("two"));
    }

    [Test]
    public async Task A_missing_container_file_reads_as_null() => Assert.That(await _file.ReadAsync("abc", default), Is.Null);

    private int Reads => _engine.Calls.Count(call => call.StartsWith("GET " + Call, StringComparison.Ordinal));

    private async Task<string> ReadAsync() => Encoding.UTF8.GetString((await _file.ReadAsync("abc", default))!);

    /// <summary>What the Engine says from now on.</summary>
    private void Holds(string text, string written)
    {
        using var tar = new MemoryStream();
        using (var writer = new TarWriter(tar, leaveOpen: true))
        {
            using var content = new MemoryStream(Encoding.UTF8.GetBytes(text));
            writer.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, "keys.json") { DataStream = content });
        }

        var (archive, stat) = (tar.ToArray(), Convert.ToBase64String(Encoding.UTF8.GetBytes($$"""{"name":"keys.json","size":{{text.Length}},"mtime":"{{written}}"}""")));
        foreach (var method in (string[])["HEAD", "GET"])
        {
            _engine.On($"{method} {Call}", async context =>
            {
                context.Response.Headers["X-Docker-Container-Path-Stat"] = stat;
                if (method == "GET")
                    await context.Response.Body.WriteAsync(archive);
            });
        }
    }
}

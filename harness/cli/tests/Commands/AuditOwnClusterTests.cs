using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Cli.Tools.Audits;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>The audit of a cluster that the suite did not start, with values from after the cutovers.</summary>
internal sealed class AuditOwnClusterTests : AuditFixture
{
    [TestCase("a/a/wal/ a/keys.json b/b/wal/ b/keys.json mount/x/ kek", "a=a b=b", "kek mount")]
    [TestCase("data/a/wal/ data/b/fsm.db/ keys/a/keys.json keys/x", "a=data/a b=data/b a=keys/a/keys.json", "keys/x")]
    [TestCase("1/a/group-1/wal/ 1/a/group-2/wal/ 2/b/group-1/wal/", "a=1 b=2", "")]
    [TestCase("a/wal/ keys.json", "a=a a=keys.json", "")]
    public void Nodes_and_sidecars_are_found_below_a_folder(string layout, string disks, string others)
    {
        var found = NodeFolders.Find(Create(layout), CancellationToken.None);

        Assert.That(string.Join(' ', found.Disks.Select(disk => $"{disk.Node}={Name(disk.Path)}")), Is.EqualTo(disks));
        Assert.That(string.Join(' ', found.Others.Select(Name)), Is.EqualTo(others));

        string Name(string path) => Path.GetRelativePath(InFolder("cluster"), path);
    }

    [TestCase("logs/ keys.json", "no node's data")]
    [TestCase("old/a/wal/ new/a/wal/", "both of node a")]
    public async Task A_folder_without_one_cluster_is_bad_input(string layout, string reason) =>
        (await AuditAsync(Create(layout))).IsBadInput(reason);

    [Test]
    public async Task Values_on_the_disk_pass_and_a_leak_of_one_fails()
    {
        Unpack("phase2.tar.gz");
        var values = ReadValues();
        string[] given = [InFolder("phase2"), "--canaries", Save(values)];

        var (clean, blind) = (await AuditAsync(given), await AuditAsync(given[0]));
        Write("phase2/n1/node.log", Encoding.Latin1.GetString(values[0].Value.Span));
        var leaked = await AuditAsync(given);

        Assert.That((clean.Code, blind.Code, leaked.Code), Is.EqualTo((0, 0, 1)), clean.Output + clean.Error);
        Assert.That(clean.Output.Split('\n')[0], Does.Contain($"{values.Count} known values"));
        Assert.That(blind.Output.Split('\n')[0], Does.Contain("no value was searched for"));
    }

    [TestCase("--json")]
    [TestCase("--partial-canaries")]
    public async Task Values_that_never_reached_the_disk_make_it_unknown(string option)
    {
        Unpack("phase2.tar.gz");
        var foreign = ReadValues()[0] with { Key = "other", Value = "qT5vZ1mW8sRk3LxYb7NcWw2Hd9Fp4JeU"u8.ToArray() };

        var run = await AuditAsync(InFolder("phase2"), "--canaries", Save([foreign]), option);

        Assert.That(run.Code, Is.EqualTo(2));
        Assert.That(run.Output, Does.Contain("is encrypted on n1"));
    }

    [Test]
    public async Task Populate_saves_exactly_the_values_that_it_sent()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var server = AcceptWritesAsync(listener);

        var run =
            await CommandLineRun.OfAsync("populate", $"{listener.LocalEndpoint}", "--canaries", InFolder("saved"));

        Assert.That(run.Code, Is.Zero, run.Error);
        Assert.That(
            CanaryReader.ReadFile(InFolder("saved"))
                .Select(one => $"{one.Key} {Encoding.ASCII.GetString(one.Value.Span)}"),
            Is.EqualTo(await server).And.Unique);
        Assert.That(await server, Has.Count.EqualTo(KnownValues.Count));
    }

    [Test]
    public async Task Populate_needs_a_port() =>
        (await CommandLineRun.OfAsync("populate", "127.0.0.1", "--canaries", InFolder("saved")))
        .IsBadInput("HOST:PORT");

    /// <summary>Acknowledges the commands of one client, and returns the key and the last word of each.</summary>
    private static async Task<List<string>> AcceptWritesAsync(TcpListener listener)
    {
        using var client = await listener.AcceptSocketAsync();
        var (writes, buffer, length) = (new List<string>(), new byte[1 << 16], 0);
        while (await client.ReceiveAsync(buffer.AsMemory(length)) is > 0 and var read)
        {
            if (!RespReply.TryParse(buffer.AsSpan(0, length += read), out var command, out _))
                continue;
            writes.Add($"{command.Items[1].Text} {command.Items[^1].Text}");
            length = 0;
            await client.SendAsync("+OK\r\n"u8.ToArray());
        }

        return writes;
    }

    private List<Canary> ReadValues()
    {
        using var lines = new GZipStream(File.OpenRead(InFolder("canaries.jsonl.gz")), CompressionMode.Decompress);
        return [.. CanaryReader.Read(lines, "canaries").Where(canary => canary.Phase == Phase.Phase2)];
    }

    private string Save(List<Canary> values)
    {
        using var file = File.Create(InFolder("values"));
        using var writer = new CanaryWriter(file);
        writer.Append([.. values]);
        return file.Name;
    }

    private string Create(string layout)
    {
        foreach (var path in layout.Split(' ').Select(name => InFolder($"cluster/{name}")))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            if (!path.EndsWith('/'))
                File.WriteAllText(path, "");
        }

        return InFolder("cluster");
    }
}

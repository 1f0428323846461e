using System.IO.Compression;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Points;

[TestFixture]
internal sealed class PointTableTests
{
    private static readonly PointTable Table = PointSample.Create("os.Rename(a)", "log()", "os.Rename(b)");

    [TestCase("a.go:f:os.Rename#2", ExpectedResult = "3")]
    [TestCase("a.go:2", ExpectedResult = "2")]
    [TestCase("a.go:f", ExpectedResult = "1 2 3")]
    [TestCase("a.go:f:added", ExpectedResult = "1 2 3")]
    [TestCase("a.go:g:log", ExpectedResult = "")]
    public string A_delay_finds_its_statement_or_else_its_function(string name) =>
        string.Join(' ', Table.FindNear(name).Select(point => point.Site.Line));

    [Test]
    public void A_name_survives_an_edit_above_it() => Assert.That(
        PointSample.Create("check()", "os.Rename(a)", "os.Rename(b)", "log()")
            .Find("a.go:f:os.Rename#2").Single().LineHash,
        Is.EqualTo(Table.Points[2].LineHash));

    [TestCase(137, "half a lineJEPSEN_POINTS: killed at 2", ExpectedResult = 3)]
    [TestCase(137, "out of memory", ExpectedResult = null)]
    [TestCase(2, "JEPSEN_POINTS: killed at 2", ExpectedResult = null)]
    public int? Only_an_announced_kill_is_expected(int code, string line) =>
        Table.FindKill(new NodeExit(code, Requested: false, "later") { Output = [line, "later"] })?.Site.Line;

    [Test]
    public Task A_table_that_is_not_the_announced_one_is_refused() => Assert.ThatAsync(
        () =>
            PointTable.LoadAsync("00", "node", () => Task.FromResult(new CommandResult(0, "a\tf\tl\t\t1.1,1.2\th\n"))),
        Throws.TypeOf<ClusterException>());

    [Test]
    public async Task The_command_for_containers_does_what_the_local_file_does()
    {
        using var folder = new TestFolder();
        (int, byte)[] changes = [(PointProtocol.PassesWord, 200), (PointProtocol.FirstGate + 2, 3)];
        await File.WriteAllBytesAsync(folder.At("local"), PointProtocol.CreateFile(Table));
        File.Copy(folder.At("local"), folder.At("volume"));

        var before = await new LocalPointFile(folder.At("local")).ExchangeAsync(changes, default);
        var command = ContainerPointFile.CreateCommand(folder.At("volume"), changes);
        var run = await Checkout.RunAsync("sh", ["-c", "exec \"$@\" >\"$0\"", folder.At("out"), .. command]);
        using var printed = new MemoryStream();
        await using (var gzip = new GZipStream(File.OpenRead(folder.At("out")), CompressionMode.Decompress))
            await gzip.CopyToAsync(printed);

        Assert.That((run.Code, run.Output), Is.EqualTo((0, "")));
        Assert.That(printed.ToArray(), Is.EqualTo(before));
        Assert.That(
            await File.ReadAllBytesAsync(folder.At("volume")),
            Is.EqualTo(await File.ReadAllBytesAsync(folder.At("local"))).And.Not.EqualTo(before));
    }
}

using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Recordings;

/// <summary>Real runs with something that the suite does not know.</summary>
[Category("Recorded")]
internal sealed class NewFormatsTests
{
    private string _folder = "";

    private string Run => $"{_folder}/run";

    private string Data => $"{Run}/captures/final/n1/data/n1";

    [SetUp]
    public void CreateFolder() => _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    [TearDown]
    public void DeleteFolder() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task A_new_file_is_not_tested_until_its_line_is_added_and_must_then_stay_small()
    {
        const string Line = """{ "file": "pins-*.json", "max-bytes": 16 }""";
        var file = $"{_folder}/formats.json";
        await UnpackAsync("busy-follower");
        await File.WriteAllTextAsync($"{Data}/pins-12.json", "[]");

        var first = await JudgeAsync();
        var added = await CommandLineRun.OfAsync("formats", Run, "--add-to", file);
        var second = await JudgeAsync("--formats", file);
        File.Move(file, $"{Run}/formats.json");
        await File.WriteAllTextAsync($"{Data}/pins-12.json", new string('a', 17));
        var grown = await JudgeAsync();

        Assert.That((first.Code, added.Code, second.Code, grown.Code), Is.EqualTo((0, 0, 0, 1)));
        Assert.That(first.Output, Does.Contain($"\n  {Line},\n"));
        Assert.That(grown.Output, Does.Contain("formats.json:2"));
        (await JudgeAsync("--formats", file)).IsBadInput("is not a file");
    }

    [Test]
    public async Task Many_small_files_get_no_line_and_exceed_a_written_one()
    {
        await UnpackAsync("busy-follower");
        foreach (var number in Enumerable.Range(0, 20))
            await File.WriteAllTextAsync($"{Data}/tags-{number}", "owner=Ada");

        var unlisted = await JudgeAsync();
        await File.WriteAllTextAsync($"{Run}/formats.json", """[{ "file": "tags-*", "max-bytes": 64 }]""");

        Assert.That((unlisted.Code, (await JudgeAsync()).Code), Is.EqualTo((0, 1)));
        Assert.That(unlisted.Output, Does.Not.Contain("max-bytes"));
    }

    [Test]
    public async Task A_kill_may_leave_the_probe_of_the_file_system()
    {
        await UnpackAsync("busy-follower");
        await File.WriteAllTextAsync(
            $"{Run}/captures/final/n1/encryption/.encryption-probe-1234.tmp.final", "encryption-probe\n");

        Assert.That((await JudgeAsync()).Code, Is.Zero);
    }

    [Test]
    public async Task Only_a_table_outside_the_manifest_may_be_unfinished()
    {
        await UnpackAsync("restart-after-rotation");
        var table = Directory.GetFiles($"{Run}/captures/final", "*.sst", SearchOption.AllDirectories).Max()!;
        var (store, cut) = (Path.GetDirectoryName(table), (await File.ReadAllBytesAsync(table))[..^100]);
        await File.WriteAllBytesAsync($"{store}/000998.sst", []);
        await File.WriteAllBytesAsync($"{store}/000999.sst", cut);
        await JudgeAsync();
        var outside = await File.ReadAllTextAsync($"{Run}/verdict.json");
        await File.WriteAllBytesAsync(table, cut);
        await JudgeAsync();

        Assert.That(outside, Does.Not.Match(@"00099[89]\.sst"));
        Assert.That(
            await File.ReadAllTextAsync($"{Run}/verdict.json"), Does.Match($"{Path.GetFileName(table)} of n. cannot"));
    }

    private async Task UnpackAsync(string name)
    {
        await Checkout.RunAsync("tar", "-xf", $"{RecordedRunTests.Folder}/{name}.tar.xz", "-C", _folder);
        Directory.Move(Directory.GetDirectories(_folder).Single(), Run);
    }

    private Task<CommandLineRun> JudgeAsync(params string[] options) =>
        CommandLineRun.OfAsync(["judge", Run, "--known-issues", "elastickv", "--accept-known", .. options]);
}

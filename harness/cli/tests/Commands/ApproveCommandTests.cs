using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Tests.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed partial class ApproveCommandTests : IDisposable
{
    private const string Reply = "00000000000a changed redis COMMAND: 83 -> 84; example: redis: COMMAND COUNT";

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    private string Approved => Path.Combine(_folder, "approved.txt");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task Every_form_of_a_result_gives_the_lines_of_its_lives_and_its_answers(
        [Values("folder", "store", "merged", "tarball", "zip")] string form)
    {
        var (store, merged) = (Path.Combine(_folder, "store"), Directory.CreateDirectory($"{_folder}/merged").FullName);
        var campaign = Store("merged-1149", $"{store}/campaigns/1");
        new AnswersResult(TwinReport.Read(campaign)!).CopyFiles(merged);
        await TarFile.CreateFromDirectoryAsync(store, $"{Directory.CreateDirectory($"{_folder}/up")}/s.tar", true);
        await ZipFile.CreateFromDirectoryAsync($"{_folder}/up", $"{_folder}/s.zip");
        var path = form switch
        {
            "folder" => campaign,
            "store" => store,
            "merged" => merged,
            "tarball" => $"{_folder}/up",
            _ => $"{_folder}/s.zip",
        };

        var (first, second) = (await RunAsync("approve", path), await RunAsync("approve", path));

        Assert.That((first.Code, second.Code), Is.EqualTo((0, 0)), first.Error);
        Assert.That(await File.ReadAllLinesAsync(Approved), Has.Length.EqualTo(5).And.Contain(Reply));
        Assert.That(second.Output, Does.Contain("is unchanged"));
        Assert.That((await RunAsync("judge", campaign)).Code, Is.EqualTo(ExitCode.Unknown));
    }

    [Test]
    public async Task Judge_counts_the_stored_answers_and_names_the_command()
    {
        var folder = Store("careful-u-126", $"{_folder}/twins");
        await File.WriteAllTextAsync(Approved, "");

        var run = await RunAsync("judge", folder);

        Assert.That(run.Code, Is.EqualTo(ExitCode.Invalid));
        Assert.That(run.Output, Does.Contain(Reply).And.Contain($"elastickv-jepsen approve {folder}"));
    }

    [TestCase("careful-u-126", ExpectedResult = ExitCode.Unknown)]
    [TestCase("bad-u-129", ExpectedResult = ExitCode.Invalid)]
    public async Task<int> A_damaged_report_hides_no_failure_of_the_lives(string name)
    {
        var folder = Store(name, $"{_folder}/twins");
        await File.WriteAllTextAsync(Path.Combine(folder, TwinReport.FileName), "{");
        await File.WriteAllTextAsync(Approved, "");

        return (await RunAsync("judge", folder)).Code;
    }

    [Test]
    public async Task A_lost_guard_needs_its_flag()
    {
        var folder = Store("slip-two-groups-accepted", $"{_folder}/twins");

        var refused = await RunAsync("approve", folder);
        var written = await File.ReadAllLinesAsync(Approved);
        var forced = await RunAsync("approve", folder, "--looser");

        Assert.That((refused.Code, forced.Code), Is.EqualTo((ExitCode.Invalid, ExitCode.Valid)));
        Assert.That(written, Is.EqualTo([Reply]));
        Assert.That(await File.ReadAllTextAsync(Approved), Does.Contain(" looser enable-raft: phase GBS; "));
    }

    [Test]
    public async Task Nothing_is_written_while_something_is_broken()
    {
        var run = await RunAsync("approve", Store("bad-u-129", $"{_folder}/twins"), "--looser");

        Assert.That((run.Code, File.Exists(Approved)), Is.EqualTo((ExitCode.Invalid, false)));
        Assert.That(run.Output, Does.Contain("a nonce is used twice"));
    }

    [Test]
    public async Task Released_lines_are_replaced_and_the_rest_of_the_file_stays()
    {
        const string Other = "00000000000b changed s3 GetObject: gains etag; example: s3: GetObject {}";
        const string Unsent = "00000000000c changed redis GET: 1 -> 2; example: redis: GET k";
        const string Released = "5137613ad0a5 redis: COMMAND answers differently: 83 -> 84";
        var folder = Store("careful-u-126", $"{_folder}/twins");
        await File.WriteAllTextAsync(Approved, $"\uFEFF# Why.\r\n{Released}\r\n{Other}\r\n{Unsent}");

        var before = await RunAsync("judge", folder);
        await RunAsync("approve", folder);

        Assert.That(before.Code, Is.EqualTo(ExitCode.Invalid));
        Assert.That(before.Output, Does.Contain("approved.txt:2: this line is cut short or of an earlier release"));
        Assert.That(
            await File.ReadAllTextAsync(Approved), Is.EqualTo($"# Why.\r\n{Other}\r\n{Unsent}\r\n{Reply}\r\n"));
        Assert.That((await RunAsync("judge", folder)).Code, Is.EqualTo(ExitCode.Valid));
    }

    [Test]
    public async Task A_list_keeps_its_link_its_mode_and_the_bytes_of_its_comments()
    {
        var (folder, real) = (Store("merged-1149", $"{_folder}/twins"), Path.Combine(_folder, "real.txt"));
        byte[] comment = [.. "# caf"u8, 0xE9, (byte)'\n'];
        await File.WriteAllBytesAsync(real, [.. comment, .. Encoding.UTF8.GetBytes($"{Reply}  # see the design\n")]);
        await Checkout.RunAsync("chmod", "664", real);
        File.CreateSymbolicLink(Approved, "real.txt");

        await RunAsync("approve", folder);

        Assert.That((await File.ReadAllBytesAsync(real))[..comment.Length], Is.EqualTo(comment));
        Assert.That(await File.ReadAllLinesAsync(real), Has.Length.EqualTo(6).And.One.EndWith("# see the design"));
        Assert.That((await Checkout.RunAsync("stat", "-c%a", real)).Output.Trim(), Is.EqualTo("664"));
        Assert.That(new FileInfo(Approved).LinkTarget, Is.EqualTo("real.txt"));
    }

    [Test]
    public async Task Two_commands_at_once_lose_no_line()
    {
        string[] folders = [Store("merged-1149", $"{_folder}/a"), Store("slip-two-groups-accepted", $"{_folder}/b")];

        var runs = await Task.WhenAll(folders.Select(one => Task.Run(() => RunAsync("approve", one, "--looser"))));

        var added = runs.SelectMany(run => run.Output.Split('\n')).Where(line => line is ['+', ..]).ToList();
        Assert.That(added, Has.Count.GreaterThan(5).And.Some.Contain(" looser "));
        Assert.That(await File.ReadAllLinesAsync(Approved), Is.SupersetOf(added.Select(line => line[2..])));
    }

    [Test]
    public async Task Approve_resolves_a_conflict_in_a_list()
    {
        const string Other = "00000000000b changed s3 GetObject: gains etag; example: s3: GetObject {}";
        await File.WriteAllTextAsync(Approved, $"<<<<<<< HEAD\n{Other}\n=======\n{Reply}\n>>>>>>> other\n");

        await RunAsync("approve", Store("careful-u-126", $"{_folder}/twins"));

        Assert.That(await File.ReadAllLinesAsync(Approved), Is.EqualTo([Other, Reply]));
    }

    [TestCase("missing", "holds no comparison")]
    [TestCase("two", "2 comparisons with different results")]
    [TestCase("torn.zip", "cannot be unpacked")]
    public async Task A_wrong_path_is_bad_input(string name, string message)
    {
        Store("slip-two-groups-accepted", $"{_folder}/two/a");
        Store("merged-1149", $"{_folder}/two/b");
        await File.WriteAllTextAsync($"{_folder}/torn.zip", "PK");

        var run = await RunAsync("approve", Path.Combine(_folder, name));

        Assert.That((run.Code, File.Exists(Approved)), Is.EqualTo((ExitCode.BadInput, false)));
        Assert.That(run.Error, Does.Contain(message));
    }

    /// <summary>Writes a comparison with recorded lives and one changed reply.</summary>
    internal static string Store(string name, string folder)
    {
        var log = RecordedChanges.Write(folder, RecordedChanges.ListLines(name));
        var lives = LifeLog.Judge(log, new(KnownIssueFile.ShippedIssues, []));
        var reply = new TwinDifference("redis: COMMAND answers differently", ["COMMAND COUNT"], "COMMAND", "83", "84")
        {
            Direction = Direction.Changed,
            Approval = Reply,
        };
        lives.Merge(lives with { Protocols = [new("redis", 1, 1, 1, [])], Differences = [reply] }).Write(folder);
        return folder;
    }

    /// <summary>The recorded builds still have the bugs that the shipped list marks as fixed.</summary>
    private Task<CommandLineRun> RunAsync(params string[] words)
    {
        var list = Path.Combine(_folder, $"{Guid.NewGuid()}.list");
        File.WriteAllText(list, FixedField().Replace(KnownIssueFile.ReadShippedText(), ""));
        return CommandLineRun.OfAsync([.. words, "--approved-changes", Approved, "--known-issues", list]);
    }

    [GeneratedRegex("\"fixed\": \"[0-9a-f]+\",", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex FixedField();
}

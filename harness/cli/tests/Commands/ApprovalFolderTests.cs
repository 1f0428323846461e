using Elastickv.Jepsen.Cli.Jobs.Approvals;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ApprovalFolderTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    private string Repository => Path.Combine(_folder, "checkout");

    private string Project => Path.Combine(Repository, ProjectFile.Name);

    private string Changes => Path.Combine(Repository, "jepsen-approved-changes");

    [SetUp]
    public async Task CreateProjectAsync()
    {
        Directory.CreateDirectory(Repository);
        await CommandLineRun.OfAsync("init", Repository);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task A_file_says_what_was_done_what_changed_and_whether_a_guard_is_gone()
    {
        var result = ApproveCommandTests.Store("slip-two-groups-accepted", $"{_folder}/twins");

        await RunAsync("approve", result, "--looser");

        var text = await File.ReadAllTextAsync(Directory.GetFiles(Changes).Single());
        Assert.That(text, Does.StartWith("This change has 2 effects:\n  A guard is gone"));
        Assert.That(text, Does.Match(
            "(?s)two Raft groups.*make the raft cutover.*Before:\\s+refused.*Now:\\s+accepted.*YES.*Reason:"));
        Assert.That(text, Does.Contain("indexes are …"));
        Assert.That((await RunAsync("judge", result)).Code, Is.Not.EqualTo(ExitCode.Invalid));
    }

    [TestCase("phase GBS", ExpectedResult = "with two Raft groups, after the bootstrap and the storage cutover")]
    [TestCase("old store", ExpectedResult = "after \"restart with the store of an earlier step\"")]
    [TestCase("phase N", ExpectedResult = "before the bootstrap")]
    public string An_input_is_spelt_out(string item) =>
        ApprovalWords.Explain(ApprovalLine.Create(Direction.Looser, "start", [item], "lone", "exits"), item);

    [Test]
    public async Task A_wrong_reply_needs_its_flag_and_its_file_says_that_it_is_wrong()
    {
        var result = StoreReply($"GET{TwinDifference.Rejected}");

        var (plain, looser) = (await RunAsync("approve", result), await RunAsync("approve", result, "--looser"));
        var (isWritten, judged) = (Directory.Exists(Changes), await RunAsync("judge", result));
        var forced = await RunAsync("approve", result, "--rejected");

        Assert.That((plain.Code, looser.Code, isWritten, forced.Code), Is.EqualTo((1, 1, false, 0)));
        Assert.That(judged.Output, Does.Contain(" --rejected"));
        Assert.That(
            await File.ReadAllTextAsync(Directory.GetFiles(Changes).Single()), Does.StartWith("WRONG by the Redis"));
    }

    [Test]
    public async Task A_list_counts_until_it_is_moved_with_its_comments()
    {
        var (result, list) = (StoreReply("GET"), $"{Changes}.txt");
        var before = await File.ReadAllTextAsync(Project);
        await File.WriteAllTextAsync(
            Project, before.Replace("-changes\",", "-changes.txt\",", StringComparison.Ordinal));
        await File.WriteAllTextAsync(list, $"# As in Redis.\n{CreateLine("GET")}\n");

        var first = await RunAsync("judge", result);
        await RunAsync("approve", result);
        var second = await RunAsync("judge", result);

        Assert.That((first.Code, second.Code, File.Exists(list)), Is.EqualTo((0, 0, false)), first.Error);
        Assert.That(await File.ReadAllTextAsync(Project), Is.EqualTo(before));
        Assert.That(
            await File.ReadAllTextAsync(Directory.GetFiles(Changes).Single()), Does.Contain("Reason:\n  As in Redis."));
    }

    [Test]
    public async Task Without_a_folder_the_last_comparison_is_taken_and_named()
    {
        var (earlier, later) = (StoreReply("GET", $"{Repository}/store/proof"), StoreReply("SET", $"{Repository}/out"));
        File.SetLastWriteTimeUtc(Path.Combine(earlier, TwinReport.FileName), DateTime.UnixEpoch);

        var run = await RunAsync("approve");

        Assert.That(run.Output, Does.Contain($"{Path.GetRelativePath(".", later)}, of "), run.Error);
        Assert.That(Directory.GetFiles(Changes).Select(Path.GetFileName).Single(), Does.StartWith("changed-redis-set"));
    }

    /// <summary>Each branch also removes the same expired approval, which git must not take for five renames.</summary>
    [Test]
    [Category("Slow")]
    public async Task Five_branches_merge_in_any_order([Values("01234", "43210", "20413")] string order)
    {
        string[] commands = ["GET", "SET", "DEL", "TTL", "LLEN"];
        await RunAsync("approve", StoreReply("PING"));
        await GitAsync("init -q -b main; git add -A; git commit -qm start");
        foreach (var command in commands)
        {
            await GitAsync($"checkout -qb {command} main");
            await RunAsync("approve", StoreReply(command, expired: CreateLine("PING")));
            await GitAsync($"add -A; git commit -qm {command}");
        }

        await GitAsync("checkout -q main");
        foreach (var at in order)
            await GitAsync($"merge -q --no-edit {commands[at - '0']}");

        foreach (var command in commands)
            Assert.That((await RunAsync("judge", StoreReply(command))).Code, Is.Zero, command);
    }

    private static ApprovalLine CreateLine(string command) =>
        ApprovalLine.Create(Direction.Changed, $"redis {command}", ["1 -> 2"], $"redis: {command} k", "1");

    private string StoreReply(string command, string? folder = null, ApprovalLine? expired = null)
    {
        folder = Directory.CreateDirectory(folder ?? Path.Combine(_folder, command)).FullName;
        var reply = new TwinDifference($"redis: {command} answers differently", [$"{command} k"], command, "1", "2")
        {
            Direction = Direction.Changed,
            Approval = $"{CreateLine(command)}",
        };
        new TwinReport("base", "candidate", 1)
        {
            Protocols = [new("redis", 1, 1, 1, [])],
            Differences = [reply],
            ExpiredExamples = expired is null ? [] : [expired.Key],
        }.Write(folder);
        return folder;
    }

    private async Task GitAsync(string script)
    {
        var (code, output) = await Checkout.RunAsync(
            "env", "-C", Repository, "GIT_CONFIG_GLOBAL=/dev/null", "GIT_AUTHOR_NAME=Test", "GIT_COMMITTER_NAME=Test",
            "EMAIL=test@example.org", "bash", "-ec", $"git {script}");
        Assert.That(code, Is.Zero, output);
    }

    private Task<CommandLineRun> RunAsync(params string[] words) =>
        CommandLineRun.OfAsync([.. words, "--project", Project]);
}

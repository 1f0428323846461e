using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Projects;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ProjectFileTests : IDisposable
{
    private const string Whole = """
        {"node-binary": "bin/node", "admin-binary": "admin", "known-issues": ["elastickv", "my list.json"],
         "drop-known": "U-01", "node-arg": "--a=b c", "same-answers": true, "require-promises": "all", "store": "runs",
         "features": ["retire call=Drop", "rewrap"]}
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen project ").FullName;

    private string Project => Path.Combine(_folder, ProjectFile.Name);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [TestCase("rollout", "--node-binary", "@/bin/node")]
    [TestCase("rollout", "--known-issues", "elastickv|@/my list.json")]
    [TestCase("rollout", "--node-arg", "--a=b c")]
    [TestCase("rollout", "--store", "@/runs")]
    [TestCase("rollout --node-binary other", "--node-binary", "other")]
    [TestCase("rollout --image other", "--node-binary", "")]
    [TestCase("rollout --image other", "--admin-binary", "")]
    [TestCase("rollout --known-issues none", "--drop-known", "")]
    [TestCase("rollout --drop-known U-02", "--drop-known", "U-02|U-01")]
    [TestCase("rollout --plan plan.json", "--node-arg", "")]
    [TestCase("rollout --plan plan.json", "--features", "retire call=Drop|rewrap")]
    [TestCase("repro life.txt", "--features", "retire call=Drop|rewrap")]
    [TestCase("twins", "--features", "retire call=Drop|rewrap")]
    [TestCase("campaign gate", "--require-promises", "all")]
    [TestCase("campaign pull-request", "--require-promises", "")]
    [TestCase("campaign pull-request --against base", "--same-answers", "true")]
    [TestCase("campaign nightly --against base", "--same-answers", "")]
    [TestCase("judge --verbose", "directory", "@/runs/latest")]
    [TestCase("judge other", "directory", "other")]
    public void A_key_applies_where_it_can_unless_an_option_overrides_it(string typed, string name, string expected)
    {
        File.WriteAllText(Project, Whole);
        string[] args = [.. typed.Split(' '), "--project", Project];

        var tokens = ProjectOptions.Apply(CreateRoot().Parse(args), args).GetResult(name)?.Tokens ?? [];

        Assert.That(string.Join('|', tokens), Is.EqualTo(expected.Replace("@", _folder, StringComparison.Ordinal)));
    }

    [TestCase("{\r\n// é\r\n\"node_binery\": 1}", ":3: unknown key \"node_binery\": did you mean node-binary?")]
    [TestCase("{\"binary\": 1}", "did you mean node-binary?")]
    [TestCase("{\"seed\": 1}", "use one of node-binary")]
    [TestCase("{\n\"accept-known\": \"maybe\"}", ":2: \"accept-known\" must be true or false")]
    [TestCase("{\"store\": \"\"}", "empty")]
    [TestCase("{\"image\": \"a\",\n\"node-binary\": \"b\"}", ":2: keep only one")]
    [TestCase("{\n\"features\": \"retire calls=Drop\"}", "jepsen.json:2)")]
    [TestCase("[]", "write an object")]
    [TestCase("{\n\n\"known-issues\": \"missing.json\"}", "jepsen.json:3)")]
    public async Task A_project_file_error_is_reported_with_its_line(string text, string reason)
    {
        await File.WriteAllTextAsync(Project, text);

        (await DryRunAsync()).IsBadInput(reason);
    }

    [Test]
    public void Every_key_is_an_option_of_a_command_that_reads_the_file() => Assert.That(
        ProjectKey.All.Select(key => key.Option),
        Is.SubsetOf(CreateRoot().Subcommands.Where(one => one.Name is "campaign" or "instrument" or "affected")
            .SelectMany(command => command.Options, (_, option) => option.Name)));

    [Test]
    public void The_search_goes_upwards_but_not_into_a_shared_folder()
    {
        var below = Directory.CreateDirectory(Path.Combine(_folder, "a/b")).FullName;
        File.WriteAllText(Project, "{}");
        var found = ProjectFile.Find(below);

        File.SetUnixFileMode(_folder, File.GetUnixFileMode(_folder) | UnixFileMode.StickyBit);

        Assert.That(found, Is.EqualTo(Project));
        Assert.That(ProjectFile.Find(below), Is.Null);
    }

    [Test]
    public async Task Init_writes_a_usable_project_and_overwrites_nothing()
    {
        var list = Path.Combine(_folder, "known-issues.json");
        await File.WriteAllTextAsync(list, "[/* mine */]");

        await CommandLineRun.OfAsync("init", _folder);
        await CommandLineRun.OfAsync("init", _folder, "--image", "other", "--workflow", "o/r@v1");
        var run = await DryRunAsync();

        Assert.That(run.Code, Is.Zero, run.Error);
        Assert.That(run.Output.Split('\n')[0], Does.StartWith("project ").And.EndWith(ProjectFile.Name));
        Assert.That(await File.ReadAllTextAsync(list), Is.EqualTo("[/* mine */]"));
        Assert.That(
            await File.ReadAllTextAsync(Path.Combine(_folder, WorkflowTemplate.PathOf("nightly"))),
            Does.Contain("o/r/.github/workflows/nightly.yml@v1"));
    }

    [Test]
    public async Task Init_offers_three_steps_and_adds_each_pinned_workflow_beside_the_others()
    {
        var tarball = Path.Combine(_folder, "elastickv-jepsen-1.2.3-linux-x64.tar.gz");
        await File.WriteAllTextAsync(tarball, "abc");
        string[] init = ["init", _folder, "--workflow", "o/r@v1", "--pin", tarball];
        var offer = $"init '{_folder}' --workflow o/r@v1 --pin '{tarball}' --jobs pull-request";

        var first = await CommandLineRun.OfAsync(init);
        var second = await CommandLineRun.OfAsync([.. init, "--jobs", "pull-request"]);
        var written = Directory.GetFiles(Path.Combine(_folder, WorkflowTemplate.Folder)).Select(File.ReadAllText);

        Assert.That(first.Output, Does.Match(@"(?s)\n1\. Audit.* populate .*\n2\. .*\n3\. ").And.Contain(offer));
        Assert.That(second.Output, Does.Not.Contain(offer));
        Assert.That(written.ToList(), Has.Count.EqualTo(2).And.All.Match("checksum: ba7816bf[0-9a-f]{56}  elastickv-"));
        (await CommandLineRun.OfAsync([.. init[..^1], Project])).IsBadInput("not a release's file");
    }

    [Test]
    public async Task Init_takes_the_build_from_the_checkout_and_instrument_finds_it_from_elsewhere()
    {
        await ShellAsync("""
            mkdir -p scripts/walobserver .github/workflows; touch scripts/walobserver/go.sh
            printf 'env:\n  GOPROXY: "https://proxy.test" # filtered\n' >.github/workflows/test.yml
            """);
        string[] args = ["instrument", "--source", _folder, "--output", "node"];

        await CommandLineRun.OfAsync("init", _folder);
        var parsed = ProjectOptions.Apply(CreateRoot().Parse(args), args);

        Assert.That(parsed.GetValue<string>("--build-command"), Is.EqualTo("bash scripts/walobserver/go.sh build"));
        Assert.That(parsed.GetValue<string[]>("--go-env"), Is.EqualTo(["GOPROXY=https://proxy.test"]));
    }

    [TestCase("echo >>sqs.go; echo >>encryption/a_test.go; echo >>encryption/a.md", "")]
    [TestCase("echo >>encryption/a.go", "encryption/a.go")]
    [TestCase("git mv encryption/a.go b.go", "encryption/a.go")]
    [TestCase("mkdir jepsen-approved-changes; echo >jepsen-approved-changes/a.md", "jepsen-approved-changes/a.md")]
    [TestCase("""echo '{"pull-request-paths": ["main.go", ":!*.json"]}' >jepsen.json""", "jepsen.json")]
    [TestCase("echo {} >jepsen.json; echo >>sqs.go; echo >>encryption/a.md", "jepsen.json sqs.go")]
    [TestCase("""echo '{"pull-request-paths": "encription"}' >jepsen.json""", null)]
    public async Task A_change_is_tested_if_it_touches_a_listed_path_or_the_setup(string change, string? expected)
    {
        await CommandLineRun.OfAsync("init", _folder);
        await ShellAsync($"""
            mkdir encryption; echo package a | tee main.go sqs.go encryption/a.go encryption/a_test.go encryption/a.md
            git init -q; git add .; git -c user.name=T -c user.email=t@example.org commit -q --no-gpg-sign -m Base
            {change}; git add .
            """);

        var run = await CommandLineRun.OfAsync("affected", "HEAD", "--project", Project);

        if (expected is null)
            run.IsBadInput("matches no tracked file");
        else
            Assert.That((run.Code, run.Output.Trim().Replace('\n', ' ')), Is.EqualTo((0, expected)), run.Error);
    }

    [Test]
    public async Task Init_writes_no_list_and_no_second_project_below_the_first()
    {
        await CommandLineRun.OfAsync("init", _folder);
        var (written, run) = (Directory.GetFileSystemEntries(_folder), await DryRunAsync());
        var below = Directory.CreateDirectory(Path.Combine(_folder, "internal")).FullName;

        (await CommandLineRun.OfAsync("init", below)).IsBadInput("belongs to the project");

        Assert.That(written, Is.EqualTo([Project]));
        Assert.That(run.Code, Is.Zero, run.Error);
    }

    [TestCase("true", "success success", ExpectedResult = 0)]
    [TestCase("false", "success skipped", ExpectedResult = 0)]
    [TestCase("true", "success failure", ExpectedResult = 1)]
    [TestCase("true", "success cancelled", ExpectedResult = 1)]
    [TestCase("", "failure skipped", ExpectedResult = 1)]
    public async Task<int> The_required_check_passes_only_if_all_jobs_did_or_no_code_changed(string code, string jobs)
    {
        var script = new WorkflowTemplate(new("o/r", "v1")).Format("pull-request").Split("run: |")[^1];

        return (await Checkout.RunAsync("env", $"CODE={code}", $"RESULTS={jobs}", "bash", "-ec", script)).Code;
    }

    [Test]
    public async Task Init_writes_nothing_for_bad_input()
    {
        (await CommandLineRun.OfAsync("init", _folder, "--workflow", "o/r@v1\nrun: x")).IsBadInput("OWNER/REPOSITORY");

        Assert.That(Directory.GetFileSystemEntries(_folder), Is.Empty);
    }

    [Test]
    public async Task The_fixes_of_two_branches_merge_without_conflict()
    {
        await CommandLineRun.OfAsync("init", _folder);
        await GitAsync("init -b first", "add .", "commit -m start", "branch second");
        await CommandLineRun.OfAsync("known-issue", "--fixed", "U-05,U-06", "--project", Project);
        await GitAsync("add .", "commit -m first", "checkout second");
        await CommandLineRun.OfAsync("known-issue", "--fixed", "U-06,U-09", "--project", Project);

        await GitAsync("add .", "commit -m second", "merge first -m both");

        Assert.That(
            ProjectFile.Read(Project).Entries.Single(entry => entry.Key.Name == ProjectKey.DropKnown).Values,
            Is.EqualTo(["U-05", "U-06", "U-09"]));

        async Task GitAsync(params string[] commands)
        {
            foreach (var command in commands)
            {
                var words = $"-c user.name=a -c user.email=a@example.com -c commit.gpgsign=false {command}".Split(' ');
                var run = await Checkout.RunAsync("git", ["-C", _folder, .. words]);
                Assert.That(run.Code, Is.Zero, command);
            }
        }
    }

    [Test]
    public async Task A_recorded_fix_that_no_list_has_is_named_with_its_file()
    {
        await CommandLineRun.OfAsync("init", _folder);
        new FixedBugFolder(_folder).Add("../X-1");

        var run = await CommandLineRun.OfAsync("repro", "--list", "--project", Project);

        run.IsBadInput(Path.Combine(_folder, "jepsen-fixed", "..%2FX-1.txt"));
    }

    [Test]
    public async Task A_fix_is_recorded_once_and_its_entry_stays_listed()
    {
        await CommandLineRun.OfAsync("init", _folder);
        var before = await File.ReadAllTextAsync(Project);

        (await RunAsync("known-issue --fixed U-20,U-700")).IsBadInput("U-700");
        await RunAsync("known-issue --fixed u-97");
        await RunAsync("known-issue --fixed U-97 U-06 U-70");
        var list = await RunAsync("repro --list --drop-known U-05,U-70");

        Assert.That(await File.ReadAllTextAsync(Project), Is.EqualTo(before));
        Assert.That(new FixedBugFolder(_folder).ListIds(), Is.EqualTo(["U-06", "U-97"]));
        Assert.That(
            list.Output, Does.Contain("U-06 (fixed)").And.Contain("U-05 (fixed)").And.Contain("U-70 (fixed)"));

        Task<CommandLineRun> RunAsync(string line) =>
            CommandLineRun.OfAsync([.. line.Split(' '), "--project", Project]);
    }

    [TestCase("repro U-70", "kv", true)]
    [TestCase("twins --against old", ".", true)]
    [TestCase("campaign gate --driver docker", ".", true)]
    [TestCase("repro U-70 --image mine", ".", false)]
    [TestCase("repro --list", ".", false)]
    [TestCase("rollout --help", ".", false)]
    [TestCase("rollout", "suite", false)]
    public void The_reference_node_is_no_default_in_a_Go_module(string line, string folder, bool isRefused)
    {
        File.WriteAllText(Path.Combine(_folder, "go.mod"), "");
        Directory.CreateDirectory(Path.Combine(_folder, "suite/.git"));

        Assert.That(
            () => ReferenceDefault.RefuseInGoModule(CreateRoot().Parse(line), Path.Combine(_folder, folder)),
            isRefused ? Throws.TypeOf<BadInputException>() : Throws.Nothing);
    }

    private async Task ShellAsync(string script) =>
        Assert.That((await Checkout.RunAsync("env", "-C", _folder, "bash", "-euc", script)).Code, Is.Zero);

    private static RootCommand CreateRoot()
    {
        using var signals = new Signals(CancellationToken.None);
        return CommandLine.CreateRoot(FaultCatalogue.All, signals);
    }

    private Task<CommandLineRun> DryRunAsync() =>
        CommandLineRun.OfAsync("scenario", "rollout-quiet", "--dry-run", "--driver", "process", "--project", Project);
}

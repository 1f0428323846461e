using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>Runs the steps of action.yml as a runner would, with a suite that prints its arguments.</summary>
[TestFixture]
internal sealed class ActionScriptsTests
{
    private const string Awkward = "it's \"quoted\", `echo no` $(echo no); * #";

    private DirectoryInfo _folder = null!;

    private string Outputs => File.ReadAllText(Path.Combine(_folder.FullName, "outputs"));

    [SetUp]
    public async Task SetUpAsync()
    {
        _folder = Directory.CreateTempSubdirectory("jepsen-action-");
        await ShellAsync("""
            touch outputs; mkdir -p elastickv-jepsen/bin; cd elastickv-jepsen/bin
            printf '%s\n' '#!/bin/sh' 'printf "%s\n" "$@"' 'exit "${CODE:-0}"' >elastickv-jepsen
            chmod +x elastickv-jepsen
            """);
    }

    [TearDown]
    public void TearDown() => _folder.Delete(recursive: true);

    [Test]
    public async Task Every_input_reaches_the_campaign_unchanged_as_an_option_that_it_has()
    {
        string[] texts = ["IMAGE", "BINARY", "COMMIT", "KNOWN_ISSUES", "ALLOW_SKIP", "BUDGET", "SHARD", "BASELINE", "ARCHIVE"];
        texts = [.. texts, "AGAINST", "UPGRADE_FROM", "NODE_ARGS", "NODE_ENV", "DROP_KNOWN", "DIFF"];
        string[] others = ["INPUT_CAMPAIGN=nightly", "INPUT_ACCEPT_KNOWN=true", "INPUT_JOBS=2", "INPUT_SEED=7"];

        var arguments = await ArgumentsAsync([.. texts.Select(name => $"INPUT_{name}={Awkward}"), .. others]);

        Assert.That(arguments.Count(argument => argument.EndsWith($"={Awkward}", StringComparison.Ordinal)), Is.EqualTo(texts.Length));
        Assert.That(arguments, Is.SupersetOf((string[])["--accept-known", "--jobs=2", "--seed=7"]));
    }

    [Test]
    public async Task A_checkout_and_its_base_are_built_with_points()
    {
        var (code, output) = await StepAsync(
            "instrument", $"INPUT_INSTRUMENT={Awkward}", "INPUT_AGAINST=.",
            "INPUT_GO_BUILD_ARGS=-ldflags=-s -w\r\n\n.\n");
        var first = output.Split('\n')[..8];
        using var signals = new Signals(CancellationToken.None);

        Assert.That(code, Is.Zero, output);
        Assert.That(first, Is.SupersetOf((string[])[$"--source={Awkward}", "-ldflags=-s -w", "."]));
        Assert.That(CommandLine.CreateRoot(FaultCatalogue.All, signals).Parse(first).Errors, Is.Empty);
        Assert.That(Outputs, Does.Match("^binary=/.*\nagainst=/.*\n$"));
    }

    [Test]
    public async Task Empty_and_false_inputs_are_not_passed() => Assert.That(
        await ArgumentsAsync("INPUT_CAMPAIGN=gate", "INPUT_IMAGE=", "INPUT_ACCEPT_KNOWN=false", "INPUT_KNOWN_ISSUES=elastickv"),
        Is.EqualTo(["campaign", "gate", "--store=jepsen-store", "--known-issues=elastickv"]));

    [TestCase(false, "gate", "auto", "true", "--known-issues=elastickv --accept-known")]
    [TestCase(true, "gate", "auto", "false", "")]
    [TestCase(true, "nightly", "auto", "true", "")]
    [TestCase(true, "nightly", "auto", "false", "--accept-known=false")]
    [TestCase(true, "gate", "mine.json", "false", "--known-issues=mine.json --accept-known=false")]
    [TestCase(true, "gate", "", "true", "--known-issues=none --accept-known=false")]
    public async Task The_project_file_decides_on_known_issues_unless_an_input_does(
        bool hasFile, string campaign, string lists, string accepts, string expected)
    {
        if (hasFile)
            await ShellAsync("echo {} >jepsen.json");

        var arguments = await ArgumentsAsync(
            $"INPUT_CAMPAIGN={campaign}", $"INPUT_KNOWN_ISSUES={lists}", $"INPUT_ACCEPT_KNOWN={accepts}");

        Assert.That(string.Join(' ', arguments[3..]), Is.EqualTo(expected));
    }

    [Test]
    public async Task Each_line_of_an_input_is_one_option() => Assert.That(
        (await ArgumentsAsync(
            "INPUT_CAMPAIGN=gate", "INPUT_AGAINST=none", "INPUT_NODE_ARGS=--a=1 2\n--b\n", "INPUT_NO_ENCRYPTION=true",
            "INPUT_GROUPS=3", "INPUT_KEK_SERVICE=vault", "INPUT_KNOWN_ISSUES=elastickv\r\n\nmy list.json"))[3..],
        Is.EqualTo([
            "--node-arg=--a=1 2", "--node-arg=--b", "--no-encryption", "--groups=3", "--kek-service=vault",
            "--known-issues=elastickv", "--known-issues=my list.json",
        ]));

    [TestCase(0, "true", "valid", 0)]
    [TestCase(1, "true", "invalid", 1)]
    [TestCase(2, "true", "unknown", 2)]
    [TestCase(1, "false", "invalid", 0)]
    [TestCase(254, "false", "error", 254)]
    public async Task The_exit_code_becomes_the_verdict(int code, string fails, string verdict, int expected)
    {
        var run = await StepAsync("run", "INPUT_CAMPAIGN=gate", $"CODE={code}", $"INPUT_FAIL_ON_VERDICT={fails}");

        Assert.That((run.Code, Outputs), Is.EqualTo((expected, $"verdict={verdict}\n")));
    }

    [Test]
    public async Task The_admin_tool_beside_a_downloaded_binary_becomes_executable()
    {
        await ShellAsync("mkdir out; touch out/elastickv out/elastickv-admin");

        await ArgumentsAsync("INPUT_CAMPAIGN=gate", "INPUT_BINARY=out/elastickv");

        await ShellAsync("test -x out/elastickv-admin");
    }

    [Test]
    public async Task A_misspelled_switch_is_refused() =>
        Assert.That((await StepAsync("run", "INPUT_CAMPAIGN=gate", "INPUT_FAIL_ON_VERDICT=ture")).Code, Is.EqualTo(254));

    [Test]
    public async Task A_collected_store_reaches_the_merge_with_its_file_modes()
    {
        await ShellAsync("mkdir -p jepsen-store/run; install -m 600 /dev/null jepsen-store/run/kek");
        Assert.That((await StepAsync("collect", "INPUT_ARTIFACT=shard-1")).Code, Is.Zero);
        await ShellAsync("mv jepsen-upload jepsen-shards");

        var arguments = await ArgumentsAsync("INPUT_MERGE=shard-*", "INPUT_BASELINE=previous");

        Assert.That(arguments[0], Is.EqualTo("merge"));
        Assert.That(
            File.GetUnixFileMode(Path.Combine(arguments[1], "shard-1/jepsen-store/run/kek")),
            Is.EqualTo(UnixFileMode.UserRead | UnixFileMode.UserWrite));
    }

    [TestCase("v1.2.3", false, 0, "version=1.2.3\nfound=true\n")]
    [TestCase("o/r/.github/workflows/campaign.yml@refs/tags/v1.2.3", false, 0, "version=1.2.3\nfound=true\n")]
    [TestCase("v1.2.3", true, 1, "version=1.2.3\n")]
    [TestCase("v9.9.9", false, 0, "version=9.9.9\n")]
    [TestCase("main", false, 0, "")]
    public async Task Only_a_release_with_the_right_checksum_is_installed(string version, bool damaged, int code, string outputs)
    {
        await ShellAsync($$"""
            release=o/r/releases/download/v1.2.3; mkdir -p $release
            for cpu in x64 arm64; do tar -czf $release/elastickv-jepsen-1.2.3-linux-$cpu.tar.gz elastickv-jepsen; done
            rm -r elastickv-jepsen; cd $release; sha256sum *.gz >SHA256SUMS
            {{(damaged ? "truncate -s +1 *.gz" : "")}}
            """);

        var run = await StepAsync("download", $"INPUT_VERSION={version}", "INPUT_REPOSITORY=o/r", $"GITHUB_SERVER_URL=file://{_folder}");

        Assert.That((run.Code, Outputs), Is.EqualTo((code, outputs)), run.Output);
        Assert.That(
            File.Exists(Path.Combine(_folder.FullName, "elastickv-jepsen/bin/elastickv-jepsen")),
            Is.EqualTo(outputs.Contains("found", StringComparison.Ordinal)));
    }

    [TestCase("true", 0)]
    [TestCase("truncate -s +1 *.gz; sha256sum *.gz >SHA256SUMS", 1)]
    [TestCase("rm *.gz", 254)]
    [TestCase("echo 0123 >\"$top/pin\"", 254)]
    public async Task A_pinned_checksum_accepts_only_its_tarball_and_never_falls_back(string change, int code)
    {
        await ShellAsync($"""
            top=$PWD release=o/r/releases/download/v1.2.3; mkdir -p $release
            tar -czf $release/elastickv-jepsen-1.2.3-linux-x64.tar.gz elastickv-jepsen
            rm -r elastickv-jepsen; cd $release; sha256sum *.gz >"$top/pin"; {change}
            """);

        var run = await StepAsync(
            "download", "INPUT_VERSION=main", "INPUT_REPOSITORY=o/r", $"GITHUB_SERVER_URL=file://{_folder}",
            $"INPUT_CHECKSUM={await File.ReadAllTextAsync(Path.Combine(_folder.FullName, "pin"))}");

        Assert.That((run.Code, Outputs), Is.EqualTo((code, code == 0 ? "found=true\n" : "")), run.Output);
        Assert.That(Directory.Exists(Path.Combine(_folder.FullName, "elastickv-jepsen")), Is.EqualTo(code == 0));
    }

    [Test]
    public void Every_package_is_pinned_once_by_its_checksum()
    {
        var packages = Directory.GetFiles(Path.Combine(Checkout.Root, ".github/action"), "*.lock")
            .SelectMany(file => File.ReadLines(file).Skip(1)).Distinct().ToList();

        Assert.That(packages, Is.Not.Empty.And.All.Match(@"^[^=]+==[^=]+=[^=]+\[sha256=[0-9a-f]{64}\]$"));
        Assert.That(packages.Select(package => package.Split('=')[0]), Is.Unique);
    }

    [Test]
    public void The_scripts_read_exactly_the_inputs_that_the_action_sets()
    {
        static IEnumerable<string> Inputs(string file) =>
            Regex.Matches(File.ReadAllText(file), "INPUT_[A-Z_]+", RegexOptions.None, TimeSpan.FromSeconds(5)).Select(match => match.Value);

        Assert.That(
            Directory.GetFiles(Path.Combine(Checkout.Root, ".github/action")).SelectMany(Inputs).Distinct(),
            Is.EquivalentTo(Inputs(Path.Combine(Checkout.Root, "action.yml")).Distinct()));
    }

    /// <summary>The command line that the step makes, which the real suite must be able to parse.</summary>
    private async Task<string[]> ArgumentsAsync(params string[] variables)
    {
        var (code, output) = await StepAsync("run", variables);
        var arguments = output.Split('\n')[..^1];
        using var signals = new Signals(CancellationToken.None);

        Assert.That(code, Is.Zero, output);
        Assert.That(CommandLine.CreateRoot(FaultCatalogue.All, signals).Parse(arguments).Errors, Is.Empty);
        return arguments;
    }

    private Task<(int Code, string Output)> StepAsync(string script, params string[] variables) => Checkout.RunAsync(
        "env",
        [
            "-C", _folder.FullName, $"RUNNER_TEMP={_folder}", $"GITHUB_OUTPUT={_folder}/outputs", .. variables,
            Path.Combine(Checkout.Root, ".github/action", script),
        ]);

    private async Task ShellAsync(string script) =>
        Assert.That(await Checkout.RunAsync("env", "-C", _folder.FullName, "bash", "-euc", script), Is.EqualTo((0, "")));
}

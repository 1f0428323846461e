namespace Elastickv.Jepsen.Cli.Tests;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CommandLineTests : IDisposable
{
    private readonly StringWriter _output = new();
    private readonly StringWriter _error = new();

    public void Dispose()
    {
        _output.Dispose();
        _error.Dispose();
    }

    [TestCase]
    [TestCase("no-such-command")]
    [TestCase("judge", "")]
    [TestCase("judge", "store/latest", "--no-such-option")]
    [TestCase("judge", "no/such/folder")]
    public async Task Bad_input_prints_one_line_and_exits_with_254(params string[] args)
    {
        var code = await CommandLine.RunAsync(args, _output, _error);

        Assert.Multiple(() =>
        {
            Assert.That(code, Is.EqualTo(254));
            Assert.That(_error.ToString().TrimEnd().Split('\n'), Has.Length.EqualTo(1));
            Assert.That(_error.ToString().Trim(), Is.Not.Empty);
        });
    }

    [TestCase("frobnicate", "frobnicate is not a command of elastickv-jepsen: use init, rollout, judge")]
    [TestCase("", "elastickv-jepsen needs a command: use init, rollout, judge")]
    [TestCase("bench", "bench needs a command: use node, checkers, scan, judge, second-check, audit. See 'elastickv-jepsen bench --help'")]
    [TestCase("bench frob", "frob is not a command of bench: use node, checkers, scan, judge, second-check, audit.")]
    [TestCase("bench scan --megabytes many", "--megabytes many is not a whole number. See 'elastickv-jepsen bench scan --help'")]
    [TestCase("bench audit --baseline /none", "--baseline /none is not a program: pass an elastickv-jepsen file.")]
    [TestCase("rollout --seed -1", "--seed -1 is not a whole number from 0 to 2^64 - 1.")]
    [TestCase("check --model register --timeout soon FILE", "--timeout soon is not a time")]
    [TestCase("check --model register --timeout 9000h FILE", "--timeout is 32400000")]
    [TestCase("rollout --nodes", "--nodes")]
    [TestCase("rollout extra", "extra")]
    [TestCase("doctor --frob", "--frob")]
    [TestCase("clean --frob", "--frob")]
    [TestCase("scenario", "scenario --help")]
    [TestCase("canary VALUE", "--plan")]
    public async Task An_unparsable_command_line_is_rejected_with_a_specific_reason(string line, string reason) =>
        (await CommandLineRun.OfAsync(line.Split(' ', StringSplitOptions.RemoveEmptyEntries))).IsBadInput(reason);

    [Test]
    public async Task A_missing_benchmark_folder_is_rejected_and_not_created()
    {
        var folder = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());

        (await CommandLineRun.OfAsync("bench", "scan", "--folder", folder)).IsBadInput("--folder");

        Assert.That(Directory.Exists(folder), Is.False);
    }

    [Test]
    public async Task Help_lists_the_commands_briefly_and_each_of_them_has_its_details()
    {
        var all = (await CommandLineRun.OfAsync("--help-all")).Output;

        Assert.Multiple(async () =>
        {
            Assert.That(all, Does.Contain("Check a recorded history").And.Not.Contain("list-append"));
            Assert.That((await CommandLineRun.OfAsync("check", "--help")).Output, Does.Contain("--model").And.Contain("list-append").And.Contain("PL-SI"));
            Assert.That((await CommandLineRun.OfAsync("audit", "--help")).Output, Does.Contain("--disk n1=copy/n1"));
        });
    }

    [Test]
    public async Task Help_goes_to_standard_output_and_names_the_exit_codes()
    {
        var code = await CommandLine.RunAsync(["--help"], _output, _error);

        Assert.Multiple(() =>
        {
            Assert.That(code, Is.Zero);
            Assert.That(_output.ToString(), Does.Contain("254"));
            Assert.That(_error.ToString(), Is.Empty);
        });
    }
}

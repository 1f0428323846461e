using System.Text.Json;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CheckCommandTests : IDisposable
{
    private const string Fresh = """
        {"process":0,"type":"invoke","f":"write","key":"x","value":1}
        {"process":0,"type":"ok","f":"write","key":"x","value":1}
        {"process":1,"type":"invoke","f":"read","key":"x"}
        {"process":1,"type":"ok","f":"read","key":"x","value":1}

        """;

    private const string Stale = Fresh + """
        {"process":0,"type":"invoke","f":"write","key":"x","value":2}
        {"process":0,"type":"ok","f":"write","key":"x","value":2}
        {"process":1,"type":"invoke","f":"read","key":"x"}
        {"process":1,"type":"ok","f":"read","key":"x","value":1}

        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-check-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task A_correct_history_is_valid() => Assert.That((await CheckAsync(Fresh)).Code, Is.Zero);

    [Test]
    public async Task A_stale_read_is_invalid_and_reported_with_its_operations()
    {
        var run = await CheckAsync(Stale);

        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.EqualTo(1));
            Assert.That(run.Output, Does.StartWith("verdict   invalid"));
            Assert.That(run.Output, Does.Contain("stale-read").And.Contain("write 2").And.Contain("read 1"));
        });
    }

    [Test]
    public async Task The_explanation_is_drawn_on_request()
    {
        var picture = Path.Combine(_folder, "why.svg");
        await CommandLineRun.OfAsync("check", "--model", "register", "--svg", picture, Write(Stale));

        Assert.That(await File.ReadAllTextAsync(picture), Does.StartWith("<svg").And.Contain("read 1"));
    }

    [Test]
    public async Task A_picture_that_cannot_be_written_does_not_change_the_verdict()
    {
        var run = await CommandLineRun.OfAsync("check", "--model", "register", "--svg", Path.Combine(_folder, "none", "why.svg"), Write(Stale));
        Assert.That((run.Code, run.Output.Contains("cannot be written", StringComparison.Ordinal)), Is.EqualTo((1, true)));
    }

    [Test]
    public async Task Several_files_get_a_line_each_and_the_worst_code()
    {
        var run = await CommandLineRun.OfAsync("check", "--model", "register", Write(Fresh, "fresh"), Write("{}\n", "broken"), Write(Stale, "stale"));
        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.EqualTo(1));
            Assert.That(run.Output.Trim().Split('\n').Select(line => line[..9].Trim()), Is.EqualTo(new[] { "valid", "bad input", "invalid" }));
        });
    }

    [Test]
    public async Task The_JSON_option_prints_the_verdict_and_findings()
    {
        using var answer = JsonDocument.Parse((await CommandLineRun.OfAsync("check", "--model", "register", "--json", Write(Stale))).Output);
        var finding = answer.RootElement.GetProperty("findings")[0];
        Assert.That((answer.RootElement.GetProperty("verdict").GetString(), finding.GetProperty("kind").GetString()), Is.EqualTo(("invalid", "stale-read")));
    }

    [TestCase("--anomalies", "G-single-realtime", 1)]
    [TestCase("--anomalies", "G1a,G1b", 0)]
    [TestCase("--consistency", "serializable", 0)]
    [TestCase("--transaction-order", "realtime", 1)]
    public async Task Transaction_options_determine_the_exit_code(string option, string value, int expected)
    {
        var history = Write("""
            {"process":0,"type":"invoke","f":"txn","value":[["w","x",1]]}
            {"process":0,"type":"ok","f":"txn","value":[["w","x",1]]}
            {"process":1,"type":"invoke","f":"txn","value":[["r","x",null]]}
            {"process":1,"type":"ok","f":"txn","value":[["r","x",null]]}

            """);
        Assert.That((await CommandLineRun.OfAsync("check", "--model", "rw-register", option, value, history)).Code, Is.EqualTo(expected));
    }

    [TestCase("G7")]
    [TestCase("G1a,,G-double")]
    public async Task An_unknown_anomaly_is_bad_input(string names) =>
        (await CommandLineRun.OfAsync("check", "--model", "rw-register", "--anomalies", names, Write(Fresh))).IsBadInput("is unknown: use");

    [Test]
    public async Task The_initial_option_sets_the_starting_value_of_a_register()
    {
        var read = Write("{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"key\":\"x\"}\n{\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"key\":\"x\",\"value\":0}\n");
        Assert.That((await CommandLineRun.OfAsync("check", "--model", "register", read)).Code, Is.EqualTo(1));
        Assert.That((await CommandLineRun.OfAsync("check", "--model", "register", "--initial", "0", read)).Code, Is.Zero);
    }

    [Test]
    public async Task The_output_shows_parse_time_check_time_and_peak_memory() =>
        Assert.That((await CheckAsync(Fresh)).Output, Does.Match(@"parse +\d+\.\d+ s.*\n.*check +\d+\.\d+ s\n.*memory +\d+ MiB"));

    [Test]
    public async Task A_history_without_a_completed_read_is_unknown() =>
        Assert.That((await CheckAsync(Fresh[..Fresh.IndexOf("{\"process\":1", StringComparison.Ordinal)])).Code, Is.EqualTo(2));

    [Test]
    public async Task The_Jepsen_log_format_is_detected_automatically() =>
        Assert.That((await CheckAsync("INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\t3\n")).Output, Does.Contain("jepsen-log").And.Contain("garbage-read"));

    [TestCase("--model", "abacus", "use register")]
    [TestCase("--consistency", "eventual", "use linearizable")]
    [TestCase("--format", "xml", "use auto")]
    [TestCase("--independent", "perhaps", "use auto")]
    [TestCase("--timeout", "0", "--timeout")]
    [TestCase("--timeout", "soon", "--timeout")]
    [TestCase("--memory", "1", "--memory")]
    [TestCase("--transaction-order", "process", "does not apply to register")]
    public async Task An_option_that_cannot_be_used_is_bad_input(string option, string value, string reason)
    {
        string[] options = option == "--model" ? [option, value] : ["--model", "register", option, value];
        (await CommandLineRun.OfAsync(["check", Write(Fresh), .. options])).IsBadInput(reason);
    }

    [Test]
    public async Task The_checker_benchmark_rejects_zero_transactions() =>
        (await CommandLineRun.OfAsync("bench", "checkers", "--transactions", "0")).IsBadInput("--transactions is 0");

    [Test]
    public async Task A_file_that_is_not_there_is_bad_input() =>
        (await CommandLineRun.OfAsync("check", "--model", "register", Path.Combine(_folder, "none"))).IsBadInput("pass a history file");

    [Test]
    public async Task A_malformed_line_is_bad_input_with_its_number() => (await CheckAsync(Fresh + "{}\n")).IsBadInput(":5: ");

    [Test]
    public async Task A_completion_without_an_invocation_is_bad_input() =>
        (await CheckAsync("{\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"key\":\"x\",\"value\":1}\n")).IsBadInput("operation 0: process 1 completes");

    private Task<CommandLineRun> CheckAsync(string history) => CommandLineRun.OfAsync("check", "--model", "register", Write(history));

    private string Write(string history, string name = "history")
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, history);
        return path;
    }
}

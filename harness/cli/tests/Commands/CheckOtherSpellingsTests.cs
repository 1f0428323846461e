namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary><c>check</c> on histories that other programs wrote.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CheckOtherSpellingsTests : IDisposable
{
    private const string Stale = """
        {"process":0,"type":"invoke","f":"write","key":"x","value":1}
        {"process":0,"type":"ok","f":"write","key":"x","value":1}
        {"process":1,"type":"invoke","f":"read","key":"x"}
        {"process":1,"type":"ok","f":"read","key":"x","value":null}

        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-check-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [TestCase("value", "Value")]
    [TestCase("process", "Process")]
    [TestCase("f", "F")]
    public async Task Field_names_are_case_insensitive(string ours, string theirs) =>
        Assert.That((await CheckAsync(Stale.Replace($"\"{ours}\"", $"\"{theirs}\""))).Code, Is.EqualTo(1));

    [Test]
    public async Task Keys_in_go_spelling_are_kept_apart()
    {
        var history = Stale.Replace("\"read\",\"key\":\"x\"", "\"read\",\"key\":\"y\"").Replace("\"key\"", "\"Time\":\"noon\",\"Key\"");

        Assert.That((await CheckAsync(history)).Code, Is.Zero);
    }

    [TestCase("value", "val")]
    [TestCase("value", "payload")]
    [TestCase("key", "k")]
    public async Task A_field_under_another_name_is_refused_until_it_is_renamed(string ours, string theirs)
    {
        var history = Stale.Replace($"\"{ours}\"", $"\"{theirs}\"");

        (await CheckAsync(history)).IsBadInput($"--rename-field {theirs}={ours}");
        Assert.That((await CheckAsync(history, "--rename-field", $"{theirs}={ours}")).Code, Is.EqualTo(1));
    }

    [Test]
    public async Task Ignored_fields_are_listed() =>
        Assert.That((await CheckAsync(Stale.Replace("\"f\"", "\"shard\":1,\"f\""))).Output, Does.Match("ignored +the fields shard"));

    [Test]
    public async Task An_operation_under_another_name_is_unknown_until_it_is_renamed()
    {
        var history = Stale.Replace("write", "store");

        Assert.That((await CheckAsync(history)).Code, Is.EqualTo(2));
        Assert.That((await CheckAsync(history, "--rename", "store=write")).Code, Is.EqualTo(1));
    }

    [TestCase("--rename", "store")]
    [TestCase("--rename", "a=b,a=c")]
    [TestCase("--rename-field", "val=worth")]
    public async Task A_malformed_mapping_is_bad_input(string option, string pair) =>
        (await CheckAsync(Stale, option, pair)).IsBadInput(option);

    [Test]
    public async Task Transactions_take_an_initial_value_and_other_step_names()
    {
        var file = Write("""
            {:process 0, :type :invoke, :f :txn, :value [[:get 1 nil] [:w 1 5]]}
            {:process 0, :type :ok, :f :txn, :value [[:get 1 0] [:w 1 5]]}
            """);

        var run = await CommandLineRun.OfAsync("check", "--model", "rw-register", "--initial", "0", "--rename", "get=r", file);

        Assert.That(run.Code, Is.Zero, run.Error);
    }

    [Test]
    public async Task The_initial_value_of_a_counter_must_be_an_integer() =>
        (await CommandLineRun.OfAsync("check", "--model", "counter", "--initial", "x", Write(Stale))).IsBadInput("use an integer");

    [Test]
    public async Task Too_deep_a_value_is_named_as_such_and_a_deep_unknown_field_is_skipped()
    {
        var deep = new string('[', 100) + new string(']', 100);

        (await CheckAsync(Stale.Replace("null", deep))).IsBadInput("nested more than 64 deep");
        Assert.That((await CheckAsync(Stale.Replace("null", $"null,\"trace\":{deep}"))).Code, Is.EqualTo(1));
    }

    [Test]
    public async Task Control_characters_are_printed_as_escapes([Values("\"x\"", "1}")] string place)
    {
        const string Text = "\"\\u001b[31m\\u009b\\r\"";

        var run = await CheckAsync(Stale.Replace(place, place == "1}" ? Text + "}" : Text));

        Assert.That(run.Output, Does.Contain("\\u001b[31m\\u009b\\u000d"));
        Assert.That(run.Output.Where(char.IsControl), Has.All.EqualTo('\n'));
    }

    [Test]
    public async Task The_history_of_a_mixed_run_is_refused_with_the_files_to_check()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "histories"));
        var part = Write(Stale, "histories/registers.jsonl");
        Write("", "histories/sets.jsonl");

        (await CheckAsync(Stale)).IsBadInput("histories/registers.jsonl");
        Assert.That((await CommandLineRun.OfAsync("check", "--model", "register", part)).Code, Is.EqualTo(1));
    }

    private Task<CommandLineRun> CheckAsync(string history, params string[] options) =>
        CommandLineRun.OfAsync(["check", "--model", "register", Write(history), .. options]);

    private string Write(string history, string name = "history.jsonl")
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, history);
        return path;
    }
}

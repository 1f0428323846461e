using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Nemesis;
using Json.Schema;

namespace Elastickv.Jepsen.Cli.Tests.Scenarios;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ScenarioFileTests : IDisposable
{
    private const string SchemaName = "scenario.schema.json";

    private static readonly string Examples = Path.Combine(Checkout.Root, "docs", "scenarios");
    private static readonly Lazy<JsonSchema> Schema = new(() => JsonSchema.FromText(ScenarioSchema.Format()));

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task The_schema_in_the_repository_is_the_one_that_is_printed() => Assert.That(
        await File.ReadAllTextAsync(Path.Combine(Examples, SchemaName)),
        Is.EqualTo((await CommandLineRun.OfAsync("scenarios", "--schema")).Output),
        $"update it: elastickv-jepsen scenarios --schema > docs/scenarios/{SchemaName}");

    [Test]
    public void The_examples_match_the_schema_and_load()
    {
        var examples = Directory.GetFiles(Examples).Where(path => Path.GetFileName(path) != SchemaName).ToList();

        Assert.That(examples, Is.Not.Empty);
        Assert.That(examples.Where(path => !MatchesSchema(File.ReadAllText(path))), Is.Empty);
        Assert.That(examples.Select(path => ScenarioFile.Read(path).PlanOf(1, Overrides.None).Steps.Length), Is.All.Positive);
    }

    [Test]
    [Category("Slow")]
    public void Every_built_in_scenario_is_exported_as_a_valid_file_with_the_same_plan() => Assert.Multiple(() =>
    {
        foreach (var scenario in ScenarioCatalogue.All)
        {
            var text = ScenarioExport.Format(scenario);
            var plan = ScenarioFile.Read(Write(text, scenario.Name)).PlanOf(1, Overrides.None);

            Assert.That(MatchesSchema(text), scenario.Name);
            Assert.That(Describe(plan), Is.EqualTo(Describe(scenario.PlanOf(1, ScenarioSetup.Usual))), scenario.Name);
        }
    });

    [Test]
    public void A_random_plan_is_saved_with_its_steps_and_avoidance_but_without_its_defect([Values(1UL, 2UL, 3UL)] ulong seed)
    {
        var settings = RandomPlans.Defaults with { Defect = "planted", Avoid = [new Avoidance { Issue = "U-01", Commands = ["SCAN"] }] };
        var random = RandomPlans.Generate(seed, settings, FaultNames.Everything, Driver.Docker, FaultCatalogue.All);
        var text = ScenarioExport.Format(random, "a \"bug\"");

        var file = ScenarioFile.Read(Write(text));
        var plan = file.PlanOf(
            file.Seed!.Value, Overrides.None.Avoiding([new Avoidance { Issue = "U-23", LeadersApart = true }]));

        var expected = random.Settings with { Defect = null, Captures = 0, Faults = plan.Settings.Faults };
        Assert.That(MatchesSchema(text));
        Assert.That(Describe(plan), Is.EqualTo(Describe(random with { Settings = expected })));
    }

    [Test]
    public void The_command_line_gives_a_file_its_groups_key_service_and_scope()
    {
        var file = ScenarioFile.Read(Write("""{"version": 1, "steps": [{"rollout-to": "bootstrap"}]}"""));
        var given = SetupSample.Of("--groups=3", "--kek-service=gcp", "--keys-in-scope");

        var settings = file.PlanOf(1, given).Settings;

        Assert.That((settings.GroupCount, settings.KeysInScope), Is.EqualTo((3, true)));
        Assert.That(settings.KekService, Is.EqualTo(KeyServiceKind.Gcp));
    }

    [Test]
    public void Steps_follow_each_other_in_a_file_with_a_byte_order_mark_and_comments()
    {
        const string Text = """
            // A comment.
            {"version": 1, "steps": [
              {"rollout-to": "bootstrap"}, /* Another. */
              {"fault": "kill", "targets": ["all"], "seconds": 2, "when": {"entries": 5}},
            ]}
            """;

        var steps = ScenarioFile.Read(Write($"\uFEFF{Text.ReplaceLineEndings("\r\n")}")).PlanOf(1, Overrides.None).Steps;

        Assert.That(
            steps.Select(step => $"{step.Id} after [{string.Join(' ', step.When.After)}] {step.When.Entries} {step.When.Delay.TotalSeconds}"),
            Is.EqualTo(["confirm-capability after [] 60 0", "bootstrap after [confirm-capability] 0 0", "f1 after [bootstrap] 5 0", "f1-end after [f1] 0 2"]));
        Assert.That(((FaultBeginStep)steps[2]).Fault.Targets, Is.EqualTo(["n1", "n2", "n3"]));
    }

    [TestCase("""{"fault": "kil", "seconds": 1}""", "", "kil")]
    [TestCase("""{"fault": "kill", "second": 1}""", "", "unknown field \"second\"")]
    [TestCase("""{"fault": "kill", "seconds": 1, "with": {"name": "x"}}""", "", "unknown kill parameter \"name\"")]
    [TestCase("""{"fault": "kill", "seconds": "long"}""", "", "\"seconds\" must be a time")]
    [TestCase("""{"fault": "kill", "seconds": 1, "targets": ["boss"]}""", "", "boss")]
    [TestCase("""{"fault": "kill", "seconds": 1, "targets": [null]}""", "", "not null")]
    [TestCase("""{"explode": true}""", "", "[explode]")]
    [TestCase("""{"rollout": "boot"}""", "", "boot")]
    [TestCase("""{"rollout-to": "boot"}""", "", "boot")]
    [TestCase("""{"wait": {"leeder": true}}""", "", "leeder")]
    [TestCase("""{"wait": {}}""", """, "colour": 1""", "unknown field \"colour\"")]
    [TestCase("""{"wait": {}}""", """, "settings": {"defect": "x"}""", "unknown setting \"defect\"")]
    [TestCase("""{"wait": {}}""", """, "settings": {"workload": "regs"}""", "regs")]
    [TestCase("""{"wait": {}}""", """, "expect": [{"text": "t", "checkers": ["linear"]}]""", "unknown checker \"linear\"")]
    public async Task An_unknown_name_is_refused_by_the_command_and_by_the_schema(string step, string fields, string reason)
    {
        var text = $$"""{"version": 1, "steps": [{{step}}]{{fields}}}""";

        await AssertRefusedAsync(text, reason);
        Assert.That(MatchesSchema(text), Is.False);
    }

    [TestCase("", "not valid JSON")]
    [TestCase("[]", "must be a JSON object")]
    [TestCase("""{"version": 2, "steps": []}""", "\"version\": 1")]
    [TestCase("""{"version": 1, "steps": []}""", "no steps")]
    [TestCase("""{"version": 4, "steps": [{"step": "wait"}]}""", "rollout --plan")]
    [TestCase("""{"version": 1, "steps": [{"fault": "kill"}]}""", "never healed")]
    [TestCase("""{"version": 1, "steps": [{"wait": {"after": ["later"]}}]}""", "later")]
    [TestCase("""{"version": 1, "name": "../up", "steps": [{"wait": {}}]}""", "cannot be the name")]
    [TestCase("""{"version": 1, "steps": [{"wait": {}}], "expect": [{"text": "t", "checkers": ["expiry"]}]}""", "nothing would check")]
    public Task A_file_that_cannot_be_run_is_refused(string text, string reason) => AssertRefusedAsync(text, reason);

    private static bool MatchesSchema(string text)
    {
        using var document = JsonDocument.Parse(text);
        return Schema.Value.Evaluate(document.RootElement).IsValid;
    }

    /// <summary>A step that waits for nothing is exported as one that begins at 0.</summary>
    private static string Describe(Plan plan) => Encoding.UTF8.GetString(PlanFile.Bytes(plan with
    {
        Steps = [.. plan.Steps.Select(step => step with { When = step.When with { At = step.When.At ?? TimeSpan.Zero } })],
    }));

    private async Task AssertRefusedAsync(string text, string reason)
    {
        (await CommandLineRun.OfAsync("scenario", Write(text), "--driver", "process", "--store", _folder)).IsBadInput(reason);
        Assert.That(Directory.GetDirectories(_folder), Is.Empty);
    }

    private string Write(string text, string name = "mine")
    {
        var path = Path.Combine(_folder, $"{name}.json");
        File.WriteAllText(path, text);
        return path;
    }
}

using System.Text.Json;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Tools.Manual;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Json.Schema;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>What scenario files, campaign files and lists of known issues have in common.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ConfigFilesTests : IDisposable
{
    private const string Settings = "scenario rollout-quiet --dry-run --driver process --settings-file";
    private const string Known = "judge run --known-issues";

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task All_configuration_files_have_the_same_parsing_limits([Values("scenario", "campaign", Known)] string command)
    {
        await A_mistake_is_named(command, """{"a": {"b": 1, "b": 2}}""", "b is given twice");
        await A_mistake_is_named(command, new string('[', 100_000), "depth of 32");
        await A_mistake_is_named(command, """{"id": "\ud800"}""", "not valid JSON");
        await A_mistake_is_named(command, new string(' ', 5 << 20), "larger than 4 MiB");
    }

    [TestCase("campaign", """{"parts": [{"seeds": [1, "2s"]}]}""", "\"parts[0].seeds[1]\" must be a whole number")]
    [TestCase("campaign", """{"parts": [{}], "complete": "yes"}""", "\"complete\" must be true or false")]
    [TestCase(Known, """{"id": "a", "link": "", "avoid": []}""", "\"avoid\" must be an object")]
    [TestCase(Known, """{"id": "a", "link": "", "nodes": 3}""", "\"nodes\" must be a string or a list")]
    [TestCase(Known, """{"id": "a", "link": "", "explains": [{"kind": "x"}]}""", "\"explains[0].kind\" must be one of")]
    [TestCase(
        "scenario", """{"version": 1, "steps": [{"wait": {"on": "x"}}]}""", "\"wait.on\" must be one of election")]
    [TestCase(Settings, """[{"name": "a", "args": "-x"}, {"name": "a", "args": "-y"}]""", "a is defined twice")]
    [TestCase(Settings, """[{"name": "a", "args": "-x", "allows": {".": "answer"}}]""", "matches every error")]
    [TestCase("merge --out x --drop-known", "", "--drop-known is not an option of merge")]
    [TestCase("merge --out x --known-issues none", "", "mine.json")]
    public async Task A_mistake_is_named(string command, string text, string reason) =>
        (await CommandLineRun.OfAsync([.. command.Split(' '), Write(text)])).IsBadInput(reason);

    [Test]
    public void Other_spellings_are_accepted_where_the_meaning_is_plain()
    {
        var issue = KnownIssueFile.Read(Write("""{"id": 1201, "link": "", "signature": "a", "nodes": "d9a"}"""))
            .Single();
        var part = CampaignFile.Read(Write("""
            {"$schema": "x", "description": "y", "parts": {"scenarios": "random", "seeds": "7", "time-limit": "1.5m"}}
            """)).Parts.Single();

        Assert.That((issue.Id, issue.Nodes.Single()), Is.EqualTo(("1201", "d9a")));
        Assert.That((part.Seeds.Single(), part.TimeLimit), Is.EqualTo((7UL, (int?)90)));
    }

    [Test]
    public async Task Settings_take_commas_and_a_variable_takes_false()
    {
        var file = Write("""[{"name": "a", "env": {"X": false}}]""");

        var run = await CommandLineRun.OfAsync([.. Settings.Split(' '), file, "--setting", "a,tso"]);

        Assert.That(run.Output, Does.Contain("setting a on").And.Contain("setting tso on"), run.Error);
    }

    [TestCase("k1", true)]
    [TestCase("k1-end", false)]
    public void A_scenario_says_when_a_step_does_not_wait_for_the_healing(string after, bool hasNote)
    {
        var plan = ScenarioFile.Read(Write($$"""
            {"version": 1, "steps": [
              {"fault": "kill", "targets": "n2", "seconds": "250ms", "id": "k1"},
              {"fault": "kill", "when": {"after": "{{after}}"}, "seconds": 1},
              {"when": {"during": "k1"}, "rollout": "confirm-capability"}]}
            """)).PlanOf(1, Overrides.None);

        Assert.That(PlanText.Of(plan).Contains("k1-end", StringComparison.Ordinal), Is.EqualTo(hasNote));
        Assert.That((plan.Steps[1].When.Delay.TotalSeconds, plan.Scenario!.RequiresOverlaps), Is.EqualTo((0.25, true)));
    }

    [Test]
    [Category("Slow")]
    public void The_schemas_accept_the_shipped_examples_and_refuse_a_wrong_field()
    {
        Assert.That(Matches("campaign", CampaignFile.Example));
        Assert.That(Matches("jepsen", ProjectTemplates.FormatProject("\"image\": \"a\"", new("go build", []))));
        Assert.That(Matches("jepsen", """{"seed": 1}"""), Is.False);
        Assert.That(Matches("known-issues", """[{"kind": "lawful-error", "error": "a", "means": "no-leader"}]"""));
        Assert.That(Matches("known-issues", KnownIssueFile.ReadShippedText()));
        Assert.That(Matches("known-issues", """{"$schema": "x", "issues": []}"""));
        Assert.That(Matches("campaign", """{"parts": [{"seed": 1}]}"""), Is.False);
        Assert.That(Matches("known-issues", """[{"id": "a", "link": "", "avoid": {"leaders-apart": 1}}]"""), Is.False);
    }

    private static bool Matches(string kind, string text)
    {
        var syntax = new JsonDocumentOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };
        using var document = JsonDocument.Parse(text, syntax);
        var schema = SchemaFiles.All.Single(file => file.Path == $"schemas/{kind}.schema.json");
        return JsonSchema.FromText(schema.Text).Evaluate(document.RootElement).IsValid;
    }

    private string Write(string text)
    {
        var path = Path.Combine(_folder, "mine.json");
        File.WriteAllText(path, text);
        return path;
    }
}

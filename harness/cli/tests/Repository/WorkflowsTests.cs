using System.ComponentModel;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Launch.Projects;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>Workflows run elsewhere, so that a mistake in them shows only at night or at a release.</summary>
[TestFixture]
internal sealed class WorkflowsTests
{
    private const string NeededVariable = "ELASTICKV_JEPSEN_NEEDS_ACTIONLINT";

    private static readonly string Action = Path.Combine(Checkout.Root, "action.yml");

    private static readonly string[] Files = [Action, .. Directory.GetFiles(Path.Combine(Checkout.Root, ".github", "workflows"))];

    [Test]
    public void Workflows_use_only_existing_make_targets()
    {
        var targets = Find(Path.Combine(Checkout.Root, "Makefile"), "(?m)^(?<found>[a-z-]+):");
        var used = Files.SelectMany(file => Find(file, @"run: make( -C \S+)?(?<found>( [a-z][a-z-]+)+)"))
            .SelectMany(words => words.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Distinct();

        Assert.That(used, Is.SupersetOf((string[])["install", "dist"]).And.SubsetOf(targets));
    }

    [Test]
    public void Commands_are_single_lines_without_expressions()
    {
        var commands = Files.SelectMany(file => Find(file, "(?m)^ +(- )?run: (?<found>.+)$")).ToList();

        Assert.That(commands, Has.Count.GreaterThan(10));
        Assert.That(commands, Has.None.Match("^[|>]"), "several lines belong in a script, which can be tested");
        Assert.That(commands, Has.None.Contains("${{"), "an expression is pasted into the script unquoted: pass it in env");
    }

    [Test]
    public void Every_declared_input_is_used()
    {
        foreach (var file in Files)
        {
            var blocks = Find(file, @"(?m)^(?<indent> *)inputs:\n(?<found>(\k<indent> .*\n)+)");
            var declared = blocks.SelectMany(block => Matches(block, "(?m)^ +(?<found>[a-z-]+):$"));

            Assert.That(declared.Distinct(), Is.EquivalentTo(Find(file, @"inputs\.(?<found>[a-z-]+)").Distinct()), file);
        }
    }

    /// <summary>Tools that update workflows do not see the template of <c>init</c>.</summary>
    [Test]
    public void Init_and_the_workflows_use_one_version_of_each_action()
    {
        var texts = Files.Select(File.ReadAllText)
            .Concat(WorkflowTemplate.Names.Select(new WorkflowTemplate(new("o/r", "main")).Format));
        var actions = texts.SelectMany(text => Matches(text, @"uses: (?<found>\S+@v\d+)")).Distinct();

        Assert.That(actions.Select(action => action.Split('@')[0]), Is.Unique.And.Contains("actions/checkout"));
    }

    /// <summary>The copy has the action where campaign.yml checks it out, so that its inputs are checked, too.</summary>
    [TestCase(null, null, null)]
    [TestCase("matrix.shard", "matrix.shart", "\"shart\" is not defined")]
    [TestCase("fail-on-verdict:", "fail-on-verdikt:", "\"fail-on-verdikt\" is not defined in action")]
    [TestCase("      allow-skip:\n", "      allow-skips:\n", "\"allow-skip\" is not defined in")]
    public async Task Actionlint_accepts_the_workflows_and_finds_a_planted_mistake(string? right, string? wrong, string? message)
    {
        var copy = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;
        try
        {
            await Checkout.RunAsync("cp", "-R", ".github", copy);
            Directory.CreateDirectory(Path.Combine(copy, ".git"));
            File.Copy(Action, Path.Combine(Directory.CreateDirectory(Path.Combine(copy, ".elastickv-jepsen")).FullName, "action.yml"));
            await WriteEveryChoiceAsync(Path.Combine(copy, ".github/workflows"));
            var campaign = Path.Combine(copy, ".github/workflows/campaign.yml");
            if (right is not null)
                await File.WriteAllTextAsync(campaign, (await File.ReadAllTextAsync(campaign)).Replace(right, wrong, StringComparison.Ordinal));

            var (code, output) = await LintAsync(Directory.GetFiles(Path.Combine(copy, ".github/workflows")));

            Assert.That(code, Is.EqualTo(message is null ? 0 : 1), output);
            Assert.That(output, message is null ? Is.Empty : Does.Contain(message));
        }
        finally
        {
            Directory.Delete(copy, recursive: true);
        }
    }

    private static async Task WriteEveryChoiceAsync(string folder)
    {
        var template = new WorkflowTemplate(new(".", "", "0123  elastickv-jepsen-1.2.3-linux-x64.tar.gz"));
        var audit = "on: push\njobs:\n  own:\n    runs-on: ubuntu-latest\n    steps:\n      "
            + template.AuditSteps.ReplaceLineEndings("\n      ");
        foreach (var (number, workflow) in WorkflowTemplate.Names.Select(template.Format).Append(audit).Index())
        {
            var text = workflow.Replace(".yml@", ".yml", StringComparison.Ordinal)
                .Replace("uses: .@", "uses: ./.elastickv-jepsen", StringComparison.Ordinal);
            await File.WriteAllTextAsync(Path.Combine(folder, $"init-{number}.yml"), text);
        }
    }

    private static async Task<(int Code, string Output)> LintAsync(string[] files)
    {
        try
        {
            return await Checkout.RunAsync("actionlint", ["-no-color", .. files]);
        }
        catch (Win32Exception missing) when (Environment.GetEnvironmentVariable(NeededVariable) is null or "")
        {
            throw new IgnoreException("actionlint is not installed: get it from conda-forge or from its releases", missing);
        }
    }

    private static IEnumerable<string> Find(string file, string pattern) => Matches(File.ReadAllText(file), pattern);

    private static IEnumerable<string> Matches(string text, string pattern) =>
        Regex.Matches(text, pattern, RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(5)).Select(match => match.Groups["found"].Value);
}

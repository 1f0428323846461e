using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

[TestFixture]
[Category("Slow")]
internal sealed class TutorialTests
{
    /// <summary>The reference node takes the place of the reader's own build.</summary>
    [TestCase("docs/tutorial.md", 3)]
    [TestCase("docs/practice.md", 6)]
    [NonParallelizable]
    public async Task The_commands_end_with_the_verdicts_that_the_page_shows(string page, int commands)
    {
        var examples = ManualPage.Read(page).Examples.ToList();
        Assert.That(examples, Has.Count.GreaterThanOrEqualTo(commands));
        var folder = Directory.CreateTempSubdirectory("jepsen-tutorial-").FullName;
        try
        {
            File.CreateSymbolicLink(Path.Combine(folder, "elastickv"), BuiltPrograms.Node);
            foreach (var (script, shown) in examples)
            {
                var command = ShellCommand.Parse(script).Single();
                if (command.Arguments is ["shrink", .., "--budget", _])
                {
                    await BeginShrinkAsync(folder, command);
                    continue;
                }

                var verdict = FindVerdict(shown);
                var (code, output) = await RunAsync(folder, command);
                // As in a campaign, a run that a busy machine left undecided is repeated once.
                if (code == 2)
                    (code, output) = await RunAsync(folder, command);

                Assert.That(code, Is.EqualTo(verdict is ['I', ..] ? 1 : 0), $"{command}\n{output}");
                if (verdict is not null)
                    Assert.That(FindVerdict(output), Is.EqualTo(verdict), $"{command}\n{output}");
            }
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>How far the search gets within its budget depends on the machine, so it is only begun.</summary>
    private static async Task BeginShrinkAsync(string folder, ShellCommand command)
    {
        var (code, output) = await RunAsync(folder, command with { Words = [.. command.Words.SkipLast(1), "2s"] });

        Assert.That(code, Is.AnyOf(0, 2), output);
        Assert.That(Path.Combine(folder, "store/latest/plan.min.json"), Does.Exist);
    }

    private static Task<(int Code, string Output)> RunAsync(string folder, ShellCommand command)
    {
        // Without this, the choice of the node would depend on the machine's Docker images.
        string[] node = command.Arguments is ["scenario", ..] && !File.Exists(Path.Combine(folder, "jepsen.json"))
            ? ["--node-binary", BuiltPrograms.Node]
            : [];
        return Checkout.RunAsync("env", ["--chdir", folder, BuiltPrograms.Suite, .. command.Arguments, .. node]);
    }

    private static string? FindVerdict(string output) =>
        output.Split('\n').LastOrDefault(line => line.Split(':', ' ')[0] is "VALID" or "INVALID" or "UNKNOWN")
            ?.Split(" [")[0];
}

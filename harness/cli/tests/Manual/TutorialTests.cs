using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

[TestFixture]
[Category("Nightly")]
internal sealed class TutorialTests
{
    /// <summary>The stand-in, with elastickv's bugs, takes the place of the reader's own build.</summary>
    /// <param name="part">0 for the part in elastickv's checkout, and 1 for the part in an empty folder.</param>
    [Test]
    [NonParallelizable]
    public async Task The_commands_end_with_the_verdicts_that_the_page_shows([Values(0, 1)] int part)
    {
        const string Page = "docs/tutorial.md";
        var text = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, Page));
        var examples = new ManualPage(Page, text.Split("## Without a checkout")[part]).Examples.ToList();
        Assert.That(examples, Has.Count.GreaterThanOrEqualTo(3));
        var folder = Directory.CreateTempSubdirectory("jepsen-tutorial-").FullName;
        try
        {
            File.CreateSymbolicLink(Path.Combine(folder, "elastickv"), BuiltPrograms.Node);
            foreach (var (script, shown) in examples)
            {
                var command = ShellCommand.Parse(script).Single();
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

    private static Task<(int Code, string Output)> RunAsync(string folder, ShellCommand command)
    {
        // Without a project, the choice of the node would depend on the machine's Docker images.
        string[] node = command.Arguments is not ["scenario", ..] ? []
            : File.Exists(Path.Combine(folder, "jepsen.json"))
                ? ["--node-env=ELASTICKV_PROFILE=upstream", "--node-env=ELASTICKV_DEFECT=upstream"]
                : ["--node-binary", BuiltPrograms.Node];
        return Checkout.RunAsync("env", ["--chdir", folder, BuiltPrograms.Suite, .. command.Arguments, .. node]);
    }

    private static string? FindVerdict(string output) =>
        output.Split('\n').LastOrDefault(line => line.Split(':', ' ')[0] is "VALID" or "INVALID" or "UNKNOWN")
            ?.Split(" [")[0];
}

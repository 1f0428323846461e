using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

[TestFixture]
[Category("Slow")]
internal sealed class DocumentedCommandsTests
{
    /// <summary>Commands that need no cluster. They run in this order, so that the last cannot remove the run early.</summary>
    private static readonly string[] QuickCommands =
    [
        "--help", "--version", "faults", "scenarios", "workloads", "check", "audit", "canary", "explain", "known-issue",
        "trends", "archive", "judge", "compact", "prune",
    ];

    [TestCaseSource(typeof(ManualPage), nameof(ManualPage.Names))]
    public async Task Every_command_of_a_page_parses(string page)
    {
        using var checker = new CommandChecker();

        Assert.That(await checker.CheckAsync(ManualPage.Read(page)), Is.Empty);
    }

    [TestCase("    elastickv-jepsen rollout --made-up", "--made-up")]
    [TestCase("    A=1 artifacts/bin/elastickv-jepsen rollout --seed 1 \\\n      --made-up > log  # text", "--made-up")]
    [TestCase("```sh\ncd x && elastickv-jepsen check --model register --made-up FILE\n```", "--made-up")]
    [TestCase("    docker run --rm SUITE_IMAGE rollout --made-up", "--made-up")]
    [TestCase("    elastickv-jepsen scenario", "scenario")]
    [TestCase("Use `elastickv-jepsen made-up`.", "made-up")]
    [TestCase("| a |\n|---|\n| `judge --made-up` |", "--made-up")]
    [TestCase("Use `merge CAMPAIGN --known-issues elastickv`.", "--out")]
    [TestCase("Use `make made-up`.", "made-up")]
    [TestCase("    make rollout MADE_UP=1", "MADE_UP has no effect")]
    [TestCase("    make rollout SEED=seven", "seven")]
    [TestCase("    echo 'unclosed", "unclosed")]
    public async Task A_wrong_command_is_reported(string markdown, string expected)
    {
        using var checker = new CommandChecker();

        Assert.That(await checker.CheckAsync(new ManualPage("page.md", markdown)), Has.Some.Contains(expected));
    }

    /// <summary>The run is made here, so that the commands meet the files that this version stores.</summary>
    [Test]
    [NonParallelizable]
    public async Task The_quick_commands_work_on_a_stored_run()
    {
        var folder = Directory.CreateTempSubdirectory("jepsen-manual-").FullName;
        var previous = Environment.CurrentDirectory;
        Environment.CurrentDirectory = folder;
        try
        {
            await CommandLineRun.OfAsync("init");
            var run = await CommandLineRun.OfAsync(
                "scenario", "rollout-quiet", "--defect", "storage-envelope-skipped", "--driver", "process",
                "--node-binary", BuiltPrograms.Node, "--known-issues", "none");
            Assert.That(run.Code, Is.EqualTo(1), run.Output + run.Error);

            var results = await RunQuickCommandsAsync();

            Assert.Multiple(() =>
            {
                Assert.That(results.Where(result => result.Run.Code > 2), Is.Empty);
                Assert.That(
                    results.Select(result => result.Command.Words[1]),
                    Is.SupersetOf((string[])["check", "explain", "judge", "known-issue", "trends"]));
            });
        }
        finally
        {
            Environment.CurrentDirectory = previous;
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<List<(ShellCommand Command, CommandLineRun Run)>> RunQuickCommandsAsync()
    {
        var commands = ManualPage.Names.Select(ManualPage.Read)
            .SelectMany(page => page.Scripts).SelectMany(ShellCommand.Parse).ToList();

        // Examples create their own input with printf.
        foreach (var command in commands.Where(command => command is { Program: "printf", OutputFile: not null }))
        {
            var printed = await Checkout.RunAsync("printf", [.. command.Words.Skip(1)]);
            await File.WriteAllTextAsync(Path.GetFileName(command.OutputFile!), printed.Output);
        }

        var quick = commands.Where(IsQuick)
            .DistinctBy(command => string.Join(' ', command.Arguments), StringComparer.Ordinal)
            .OrderBy(command => Array.IndexOf(QuickCommands, command.Words[1]))
            .ToList();
        var results = new List<(ShellCommand, CommandLineRun)>();
        foreach (var command in quick)
        {
            await TestContext.Out.WriteLineAsync(command.ToString());
            results.Add((command, await CommandLineRun.OfAsync(command.Arguments)));
        }

        return results;
    }

    /// <summary>Whether it needs only the stored run and the examples' own files. One that names a server never runs.</summary>
    private static bool IsQuick(ShellCommand command) =>
        command is { IsSuite: true, HasPlaceholder: false, Words: [_, var name, ..] }
        && QuickCommands.Contains(name, StringComparer.Ordinal)
        && !command.Words.Any(word => word.Split('=')[0] is "--archive" or "--to" or "--engine")
        && command.Words.Skip(2).Select(word => word.Split('=')[^1]).All(IsAvailable);

    private static bool IsAvailable(string word) =>
        word.StartsWith("store/latest", StringComparison.Ordinal)
        || (!word.Contains('/', StringComparison.Ordinal) && (Path.GetExtension(word) is "" or ".svg" || File.Exists(word)));
}

using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Terminal;

internal sealed class RootHelpTests
{
    [Test]
    public async Task Every_command_has_one_short_line_and_every_example_parses()
    {
        using var signals = new Signals(CancellationToken.None);
        var root = CommandLine.CreateRoot(FaultCatalogue.All, signals);

        var lines = (await CommandLineRun.OfAsync("--help-all")).Output.Split("Examples:")[0].Split('\n');

        Assert.That(
            lines.Where(line => line.StartsWith(' ')).Select(line => line.Trim().Split(' ')[0]),
            Is.EquivalentTo(root.Subcommands.Where(command => !command.Hidden).Select(command => command.Name)));
        Assert.That(lines.Max(line => line.Length), Is.LessThanOrEqualTo(80));
        Assert.That(RootHelp.Examples.SelectMany(example => root.Parse(example.Split('>')[0]).Errors), Is.Empty);
    }

    [Test]
    public async Task Help_has_the_everyday_part_and_names_the_option_for_the_rest()
    {
        var commands = (await CommandLineRun.OfAsync("--help")).Output;
        var everyday = (await CommandLineRun.OfAsync("campaign", "--help")).Output;
        var all = (await CommandLineRun.OfAsync("campaign", "--help-all")).Output;

        Assert.That(commands.Split("Examples:")[0].Split('\n').Count(line => line.StartsWith(' ')), Is.EqualTo(12));
        Assert.That(commands, Does.Match("Accept a finding:\n  approve .*\n  known-issue ").And.Contain("--help-all"));
        Assert.That(everyday, Does.Contain("--budget").And.Contain("--help-all").And.Not.Contain("--archive"));
        Assert.That(all, Does.Contain("--archive"));
    }
}

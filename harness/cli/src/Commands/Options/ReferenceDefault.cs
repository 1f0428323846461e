using System.CommandLine;
using System.CommandLine.Parsing;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>
/// Rejects a command that names no build where testing the reference node must be a mistake, such as inside a Go
/// module.
/// </summary>
internal static class ReferenceDefault
{
    private static readonly string[] Commands = ["rollout", "scenario", "campaign", "repro", "twins", "node"];

    /// <summary>
    /// Options that waive the rule that a command run inside a Go module must name a build. Each names a build, starts
    /// no node, or applies only to the reference node.
    /// </summary>
    private static readonly string[] Exempting = ["--node-binary", "--image", "--dry-run", "--list", "--defect"];

    /// <exception cref="BadInputException">The folder is in a Go module, and no build is named.</exception>
    public static void RefuseInGoModule(ParseResult parsed, string folder)
    {
        var command = parsed.CommandResult;
        if (parsed.Action == command.Command.Action && Commands.Contains(command.Command.Name)
            && !command.Children.OfType<OptionResult>().Any(one => !one.Implicit && Exempting.Contains(one.Option.Name))
            && GoCheckout.FindModule(folder) is { } module)
        {
            throw new BadInputException($"no build is named, and {module} is a Go module: add --node-binary or "
                + "--image, or run init. To test the reference node, use a folder outside the module.");
        }
    }

    /// <exception cref="BadInputException">No build is named, so every commit would get the same result.</exception>
    public static void RefuseInBisection(RunSubject build)
    {
        if (!build.IsNamed)
        {
            throw new BadInputException(
                "--bisect needs each commit's build: add --node-binary or --image. Older commits lack jepsen.json.");
        }
    }
}

using System.CommandLine;
using Elastickv.Jepsen.Harness.Clusters.Containers;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The <c>--open-ports</c> option of the commands that can start containers.</summary>
internal static class OpenPortsOption
{
    public static void Install(Command parent)
    {
        foreach (var command in parent.Subcommands.Where(one => one.Name is not ("init" or "doctor")))
        {
            Install(command);
            if (!command.Options.Any(option => option.Name == "--image"))
                continue;
            command.Add(new Option<bool>(OpenPorts.Option)
            {
                Description = "Lets a remote Docker Engine open the nodes' ports on all its interfaces. "
                    + "They have no authentication.",
            });
        }
    }

    public static bool Read(ParseResult parsed) =>
        parsed.CommandResult.Command.Options.OfType<Option<bool>>()
            .Any(option => option.Name == OpenPorts.Option && parsed.GetValue(option));
}

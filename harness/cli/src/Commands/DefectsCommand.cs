using System.CommandLine;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Launch.Rollouts;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>defects</c>: lists the bugs that can be planted in the reference node.</summary>
internal static class DefectsCommand
{
    public static Command Create()
    {
        var command = new Command(
            "defects",
            "List the defects that can be planted in the reference node, with the checker and scenario that find each. "
            + "To run one, pass its name to the scenario command.");
        command.SetAction(async (parsed, stop) =>
        {
            foreach (var defect in await NodeDefects.ListAsync(NodeBinary.Default, stop))
                parsed.InvocationConfiguration.Output.WriteLine(
                    $"{defect.Name,-28} {defect.Summary} {defect.Id} ({defect.Checker} in {defect.Scenario})");
        });
        return command;
    }
}

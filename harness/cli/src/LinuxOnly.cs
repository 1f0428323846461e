using System.CommandLine;

namespace Elastickv.Jepsen.Cli;

/// <summary>The commands that need Linux: they start nodes, or read <c>/proc</c>. All others work on stored files.</summary>
internal static class LinuxOnly
{
    private static readonly string[] Commands =
    [
        "rollout", "scenario", "campaign", "twins", "instrument", "shrink", "sensitivity", "defects", "bench", "doctor",
        "clean", "repro",
    ];

    /// <summary>The name of the Linux-only command that a command line would run; null for any other, and for help.</summary>
    public static string? CommandOf(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (parsed.Action != command.Action)
            return null;
        var top = command.Parents.OfType<Command>().FirstOrDefault(parent => parent is not RootCommand) ?? command;
        return Commands.Contains(top.Name, StringComparer.Ordinal) ? top.Name : null;
    }
}

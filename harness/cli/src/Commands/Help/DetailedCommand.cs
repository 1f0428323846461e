using System.CommandLine;

namespace Elastickv.Jepsen.Cli.Commands.Help;

/// <summary>A command with extra help text below its options.</summary>
internal sealed class DetailedCommand(string name, string summary, string details) : Command(name, summary)
{
    public string Details { get; } = details;
}

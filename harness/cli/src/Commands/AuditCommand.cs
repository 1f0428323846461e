using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Audits;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>audit</c>: checks encryption at rest from copies of the nodes' disks.</summary>
internal static class AuditCommand
{
    private const string Summary =
        "Check encryption at rest from the disks alone: no value or key is in cleartext, every envelope decrypts, "
            + "no nonce is reused, and the replicas agree. It contacts no node and changes nothing. Exit codes: 0 "
            + "valid, 1 invalid, 2 unknown, 254 bad input.";

    private static readonly string Details = $"""
        For example, with known values, and a folder that holds the folders of all stopped nodes:

          {Executable.Name} populate HOST:PORT --canaries canaries.jsonl
          {Executable.Name} audit cluster --kek kek --canaries canaries.jsonl

        Or with the data folders of two nodes copied to this machine:

          {Executable.Name} audit --disk n1=copy/n1 --disk n2=copy/n2.tar.gz --kek kek
        """;

    public static Command Create()
    {
        var options = new AuditOptions();
        var command = new DetailedCommand("audit", Summary, Details) { options.Folder };
        foreach (var option in options.All)
            command.Add(option);
        command.SetAction((parsed, stop) => AuditRun.RunAsync(options.Read(parsed), parsed.InvocationConfiguration.Output, stop));
        return command;
    }
}

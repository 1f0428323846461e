using System.CommandLine;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The <c>--approved-changes</c> option of the commands that read a stored comparison.</summary>
internal sealed class ApprovalsOption : Option<string?>
{
    public const string Flag = "--approved-changes";

    public ApprovalsOption(string description)
        : base(Flag) => (Description, HelpName) = (description, "FILE");

    public ApprovedChanges? Read(ParseResult parsed) =>
        parsed.GetValue(this) is { } path ? new(path, OptionFile.Read(this, path)) : null;
}

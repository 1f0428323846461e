using System.CommandLine;
using Elastickv.Jepsen.Cli.Jobs.Approvals;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The <c>--approved-changes</c> option.</summary>
internal sealed class ApprovalsOption : Option<string?>
{
    public const string Flag = "--approved-changes";

    public ApprovalsOption(string description)
        : base(Flag) => (Description, HelpName) = (description, "PATH");

    public ApprovalPlace? Find(ParseResult parsed) => parsed.GetValue(this) switch
    {
        null => null,
        "" => throw new BadInputException($"{Flag} is empty: name a folder."),
        var path => ApprovalPlace.Find(path, isOfProject: !ProjectOptions.IsOnCommandLine(parsed, this)),
    };

    /// <summary>Git keeps no empty folder, so the project's may be missing. A typed path must be there.</summary>
    public ApprovedChanges? Read(ParseResult parsed) => Find(parsed) switch
    {
        { Exists: false } when ProjectOptions.IsOnCommandLine(parsed, this) => throw new BadInputException(
            $"{Flag} {parsed.GetValue(this)} cannot be read: name a folder or a text file."),
        var place => place?.Read(),
    };
}

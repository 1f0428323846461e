using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The <c>--baseline</c> option, which names an earlier campaign to compare results with.</summary>
internal sealed class BaselineOption : Option<string?>
{
    public BaselineOption()
        : base("--baseline")
    {
        HelpName = "path";
        Description = "An earlier campaign's folder, or the output of merge. The reports say which causes are new, "
            + "still there or gone since then. The exit code does not change.";
    }

    public Baseline? Read(ParseResult parsed, ImmutableArray<Fault> faults) =>
        parsed.GetValue(this) is { } path ? BaselineFile.Read(path, faults) : null;
}

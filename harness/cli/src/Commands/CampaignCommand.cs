using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Campaigns;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>campaign NAME</c>: many runs, one verdict.</summary>
internal static class CampaignCommand
{
    private const string Summary = "Run scenarios and random plans one after the other, within a budget, and give one verdict for all. One that was cut off goes on where it ended.";

    private const string Details = $"""
        Nightly has new plans every day. Gate is always the same and complete: every scenario, every workload, every fault; if the budget does not suffice, it is unknown.
        A complete campaign is also unknown while anything is untested, unless --allow-skip or "allow-skip" in its file names it. An undecided run is repeated once.
        With known issues, each issue's own scenario runs once, and all other runs avoid the issue.
        Ends with 0 valid, 1 invalid, 2 unknown; 255 if no run at all could be carried out. Of valid runs the disks are not kept.

        A file names its parts, each of scenarios (or "random" for random plans), workloads and seeds:
          {CampaignFile.Example}

        Where GITHUB_STEP_SUMMARY is set, the summary is added to that file.
        """;

    public static DetailedCommand Create(ImmutableArray<Fault> faults, Signals signals)
    {
        var options = new CampaignOptions(faults);
        var command = new DetailedCommand("campaign", Summary, Details) { options.Argument };
        foreach (var option in options.All)
            command.Add(option);
        command.SetAction(async (parsed, stop) => await CampaignSession.RunAsync(await options.ReadAsync(parsed, stop), faults, parsed.InvocationConfiguration.Output, signals));
        return command;
    }
}

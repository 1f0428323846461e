using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>One run of a campaign, before it is carried out.</summary>
/// <param name="Name">The scenario's name, or a label for random plans.</param>
/// <param name="Command">The command line that repeats the run.</param>
internal sealed record CampaignRun(string Name, string Driver, Plan Plan, string Command)
{
    /// <summary>A stable id, unique within the campaign, that matches the run to its journal entries.</summary>
    public string Id => $"{Subject} seed {Plan.Seed}";

    /// <summary>The run's name, workload and driver, without the seed.</summary>
    public string Subject => $"{Name} {(Plan.Settings.Workload.Contains(',') ? "mixed" : Plan.Settings.Workload)} {Driver}";

    /// <summary>Whether the run is a user-defined scenario, which nightly campaigns run first.</summary>
    internal bool IsFromFile { get; init; }

    /// <summary>Whether the run failed or was undecided in an earlier night, so that this one needs it.</summary>
    internal bool IsOpen { get; init; }

    /// <summary>Whether the run only starts while the machine has idle time beside the needed work.</summary>
    internal bool IsSpare { get; init; }
}

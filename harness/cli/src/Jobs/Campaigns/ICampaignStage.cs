using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>One step of a campaign. It adds what it finds to the campaign's journal, as soon as it does.</summary>
internal interface ICampaignStage
{
    string Name { get; }

    /// <summary>The stage's estimated duration when it is alone; zero if it has work only after a finding.</summary>
    TimeSpan Duration => TimeSpan.Zero;

    /// <summary>The part of the budget that optional runs before this stage leave to it.</summary>
    TimeSpan Reserve => TimeSpan.Zero;

    /// <summary>Whether the verdict is unknown if the stage is cut short.</summary>
    bool IsNeeded => true;

    /// <summary>Whether a pull-request campaign skips this stage after a proven regression.</summary>
    bool IsSkippedAfterFailure => false;

    /// <summary>Whether the stage starts without waiting for the end of an earlier one.</summary>
    bool MayStartBeside(ICampaignStage earlier) => false;

    /// <summary>Whether this folder of the base's results spares the stage some work.</summary>
    bool IsShortenedBy(string baseFolder) => false;

    /// <summary>Shows what it can while the listed bugs are confirmed. It ends quietly if it is cancelled.</summary>
    Task PreviewAsync(WorkQueue queue, TextWriter output, CancellationToken stop) => Task.CompletedTask;

    /// <summary>Runs the stage. Also called after cancellation, to record the missing result.</summary>
    Task RunAsync(StageContext context);
}

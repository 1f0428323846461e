namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>One step of a campaign. It stores its result in the campaign's folder.</summary>
internal interface ICampaignStage
{
    /// <summary>More than all parts of a stage may overrun together to send their minimum on a busy machine.</summary>
    static readonly TimeSpan MaxOvertime = TimeSpan.FromMinutes(25);

    string Name { get; }

    /// <summary>The stage's estimated duration; zero if it has work only after a finding.</summary>
    TimeSpan Duration => TimeSpan.Zero;

    /// <summary>The time after which the stage is given up. Confirming a result may double its time.</summary>
    TimeSpan Limit => (2 * Duration) + MaxOvertime;

    /// <summary>Whether a pull-request campaign skips this stage after a proven regression.</summary>
    bool IsSkippedAfterFailure => false;

    /// <summary>Whether a pull request may start this stage together with the one before it.</summary>
    bool MayStartBeside(ICampaignStage earlier) => false;

    /// <summary>Whether this folder of the base's results spares the stage some work.</summary>
    bool IsShortenedBy(string baseFolder) => false;

    /// <summary>Runs the stage. Also called after cancellation, to record the missing result.</summary>
    Task RunAsync(StageContext context);
}

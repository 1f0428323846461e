namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>One step of a campaign. It stores its result in the campaign's folder.</summary>
internal interface ICampaignStage
{
    string Name { get; }

    /// <summary>The stage's estimated duration, excluding the campaign's runs.</summary>
    TimeSpan Duration => TimeSpan.Zero;

    /// <summary>Whether a pull-request campaign skips this stage after a proven regression.</summary>
    bool IsSkippedAfterFailure => false;

    /// <summary>Runs the stage. Also called after cancellation, to record the missing result.</summary>
    Task RunAsync(StageContext context);
}

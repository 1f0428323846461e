namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>One step of a campaign. It stores its result in the campaign's folder.</summary>
internal interface ICampaignStage
{
    string Name { get; }

    /// <summary>Roughly how long it takes, without the campaign's runs.</summary>
    TimeSpan Duration => TimeSpan.Zero;

    /// <summary>Whether a pull request leaves it out once a regression is proven.</summary>
    bool IsSkippedAfterFailure => false;

    /// <summary>It is also called after a stop, to record that it has no result.</summary>
    Task RunAsync(StageContext context);
}

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>Is told how a campaign goes on.</summary>
public interface ICampaignObserver
{
    /// <param name="run">What begins.</param>
    /// <param name="done">How many runs are over.</param>
    /// <param name="expected">How long it takes as a rule.</param>
    void Begins(CampaignRun run, int done, TimeSpan expected);

    void Ended(CampaignOutcome outcome);

    /// <summary>The order of the remaining runs changes, because a cause keeps showing.</summary>
    void Steers(string reason)
    {
    }
}

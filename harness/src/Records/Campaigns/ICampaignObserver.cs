namespace Elastickv.Jepsen.Harness.Records.Campaigns;

internal interface ICampaignObserver
{
    /// <param name="done">The number of finished attempts.</param>
    /// <param name="expected">The estimated duration.</param>
    void Begins(CampaignRun run, int done, TimeSpan expected);

    void Ended(CampaignOutcome outcome);

    /// <summary>Called when the remaining runs are reordered to avoid a recurring failure cause.</summary>
    void Steers(string reason)
    {
    }
}

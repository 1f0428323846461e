namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>The colour of a report label. The label's text must convey the same meaning.</summary>
internal enum Tone
{
    Plain,
    Good,
    Warning,
    Bad,
}

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>How a page colours a label. The label's words must say the same.</summary>
internal enum Tone
{
    Plain,
    Good,
    Warning,
    Bad,
}

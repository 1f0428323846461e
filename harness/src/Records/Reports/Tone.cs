namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>The colour of a report label. The label's text must convey the same meaning.</summary>
internal enum Tone
{
    Plain,
    Good,
    Warning,
    Bad,
}

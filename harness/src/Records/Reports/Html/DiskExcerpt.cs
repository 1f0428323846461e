namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>An excerpt of a captured file, for the HTML report.</summary>
/// <param name="From">The starting offset.</param>
/// <param name="Data">The bytes; base64 in JSON.</param>
internal sealed record DiskExcerpt(long From, byte[] Data);

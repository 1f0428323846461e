using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Messages of any length and kind, for a place where one line fits.</summary>
internal static class ShortText
{
    private const int MaxLength = 300;

    public static string Of(string message)
    {
        var line = PrintableText.Of(message.ReplaceLineEndings(" "));
        return line.Length <= MaxLength ? line : $"{line[..MaxLength]} …";
    }
}

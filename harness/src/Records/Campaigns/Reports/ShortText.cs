using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Converts a message to one printable line, truncated at 300 characters.</summary>
internal static class ShortText
{
    private const int MaxLength = 300;

    public static string Of(string message)
    {
        var line = PrintableText.Of(message.ReplaceLineEndings(" "));
        return line.Length <= MaxLength ? line : $"{line[..MaxLength]} …";
    }
}

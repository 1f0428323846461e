using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Converts a message to one short printable line.</summary>
internal static class ShortText
{
    private const int MaxLength = 300, MaxProof = 600;

    /// <summary>A word of this length holds a value as the checkers shorten it, with its difference.</summary>
    private const int MaxWord = 72;

    public static string Of(string message)
    {
        var line = Flatten(message);
        return line.Length <= MaxLength ? line : $"{line[..MaxLength]} …";
    }

    /// <summary>
    /// Shortens a proof so that it still says what was wrong: first its long keys and values, and then its middle.
    /// </summary>
    public static string OfProof(string message)
    {
        var line = Flatten(message);
        if (line.Length <= MaxProof)
            return line;
        var words = line.Split(' ').Select(word => TextLayout.Shorten(word, MaxWord));
        return TextLayout.Shorten(string.Join(' ', words), MaxProof);
    }

    private static string Flatten(string message) => PrintableText.Of(message.ReplaceLineEndings(" "));
}

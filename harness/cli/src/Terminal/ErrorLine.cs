using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>Flattens a message into one printable line.</summary>
internal static class ErrorLine
{
    public static string Of(string message) =>
        PrintableText.Of(string.Join(' ', message.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)));
}

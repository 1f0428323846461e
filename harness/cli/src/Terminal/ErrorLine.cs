using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>What goes to standard error: one line, whatever an exception says.</summary>
internal static class ErrorLine
{
    public static string Of(string message) =>
        PrintableText.Of(string.Join(' ', message.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)));
}

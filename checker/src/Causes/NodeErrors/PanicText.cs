using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>Recognizes a Go panic in a message or an error, whoever recovered from it.</summary>
internal static partial class PanicText
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;

    public static bool IsIn(string? text) => text is not null && Find(text) is not null;

    /// <summary>The text from the panic's value on; null if it tells of no panic.</summary>
    public static string? Find(string text) =>
        FindRuntimeError(text) ?? (Announcement().Match(text) is { Success: true } words ? Cut(text, words) : null);

    /// <summary>The same for the values with which only Go itself panics.</summary>
    public static string? FindRuntimeError(string text) =>
        RuntimeError().Match(text) is { Success: true } error ? Cut(text, error) : null;

    /// <summary>
    /// The same for a logged attribute, which may quote a client. Without a stack it must be an error that begins with
    /// the panic, or that tells of a recovery.
    /// </summary>
    public static string? FindInValue(string name, string value, bool hasStack) => Find(value) is { } panic
        && (hasStack || (name.Contains("err", StringComparison.OrdinalIgnoreCase)
            && (value.StartsWith(panic, StringComparison.Ordinal)
                || value.Contains("recover", StringComparison.OrdinalIgnoreCase))))
        ? panic
        : null;

    private static string Cut(string text, Match start) =>
        text[start.Index..].Split(["\n", " stack traceback", " goroutine "], 2, StringSplitOptions.None)[0];

    /// <summary>A script may have a "runtime error" too, so Go's are listed.</summary>
    [GeneratedRegex(
        "runtime error: (index out of|slice bounds|invalid memory|integer (divide|overflow)|negative shift|makeslice"
            + "|growslice|hash of unhashable|comparing uncomparable|cannot convert slice|unsafe|range function)"
            + "|invalid memory address or nil pointer|assignment to entry in nil map|interface conversion: "
            + "|send on closed channel|close of (closed|nil) channel|makechan: size out|sync: negative WaitGroup"
            + "|reflect: call of |crypto/cipher: (incorrect nonce length|invalid buffer overlap)",
        Options,
        Timeout)]
    private static partial Regex RuntimeError();

    [GeneratedRegex(
        @"(?<![\w./-]|\b(no|not|on|never|will|may|would) )(panicked\b|panic:\s(?!false|true|0\b)|(?<=\()panic="
            + @"|panic (in|serving|while|during|recovered|caught|occurred|triggered)\b"
            + @"|(recover(ed|ing)|caught)( from)?( a)? panic\b)",
        Options | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        Timeout)]
    private static partial Regex Announcement();
}

using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>Recognizes a Go panic in a message or an error, whoever recovered from it.</summary>
internal static partial class PanicText
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;

    public static bool IsIn(string? text) => text is not null && Find(text) is not null;

    /// <summary>Returns the part of a text that describes a panic, without the stack; null if there is none.</summary>
    public static string? Find(string text) =>
        FindRuntimeError(text) ?? (Announcement().Match(text) is { Success: true } words ? Cut(text, words) : null);

    /// <summary>
    /// Returns the part of a text that describes a panic raised by Go's runtime or standard library; null if there is
    /// none.
    /// </summary>
    public static string? FindRuntimeError(string text) =>
        RuntimeError().Match(text) is { Success: true } error ? Cut(text, error) : null;

    /// <summary>
    /// Returns the panic in a log attribute, or null. Attributes may quote client input. Without a stack trace, only an
    /// error attribute counts, and it must start with the panic or mention a recovery.
    /// </summary>
    public static string? FindInValue(string name, string value, bool hasStack) => Find(value) is { } panic
        && (hasStack || (name.Contains("err", StringComparison.OrdinalIgnoreCase)
            && (value.StartsWith(panic, StringComparison.Ordinal)
                || value.Contains("recover", StringComparison.OrdinalIgnoreCase))))
        ? panic
        : null;

    private static string Cut(string text, Match start) =>
        text[start.Index..].Split(["\n", " stack traceback", " goroutine "], 2, StringSplitOptions.None)[0];

    /// <summary>
    /// Matches the panic messages of Go's runtime and standard library. They are listed individually, because a script
    /// can also report a "runtime error".
    /// </summary>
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

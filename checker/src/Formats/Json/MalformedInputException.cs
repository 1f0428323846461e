namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>Thrown when an input file cannot be parsed. Its one-line message gives the file, line and reason.</summary>
public sealed class MalformedInputException : FormatException
{
    public MalformedInputException(string source, long line, string reason, Exception? inner = null)
        : base(OneLine(line > 0 ? $"{source}:{line}: {reason}" : $"{source}: {reason}"), inner)
    {
        Input = source;
        Line = line;
        Reason = reason;
    }

    /// <summary>Replaces control characters with spaces, so that a message stays on one line.</summary>
    internal static string OneLine(string text) => text.AsSpan().IndexOfAnyInRange('\0', '\u001f') < 0 ? text : string.Concat(text.Select(letter => letter < ' ' ? ' ' : letter));

    /// <summary>The file, as the caller named it.</summary>
    public string Input { get; }

    /// <summary>The 1-based line number; 0 if the error concerns the whole file.</summary>
    public long Line { get; }

    public string Reason { get; }
}

namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>Parses lines into records. Each reader thread has its own instance.</summary>
internal interface ILineParser<out T>
    where T : class
{
    /// <summary>Parses one line. Returns null if it yields no record.</summary>
    /// <exception cref="FormatException">The line is malformed.</exception>
    T? Parse(ReadOnlySpan<byte> line);
}

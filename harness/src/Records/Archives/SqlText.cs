namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Sanitizes text from nodes and clients, since PostgreSQL rejects NUL characters.</summary>
internal static class SqlText
{
    /// <summary>Replaces each NUL in a string with U+2400. Returns other values unchanged.</summary>
    public static object? Clean(object? value) => value is string text ? text.Replace('\0', '\u2400') : value;
}

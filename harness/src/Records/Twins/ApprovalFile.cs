using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>A parsed file with <see cref="ApprovalLine"/>s.</summary>
/// <param name="IsList">
/// Whether it lists any number of changes between comments. Otherwise it has one change, between text for people.
/// </param>
internal sealed record ApprovalFile(string Path, ImmutableArray<ApprovalFile.Row> Rows, bool IsList)
{
    public IEnumerable<ApprovalLine> Lines => Rows.Select(row => row.Line).OfType<ApprovalLine>();

    /// <exception cref="MalformedInputException">A line is not one that the suite printed.</exception>
    public static ApprovalFile ParseList(string path, string text) => new(
        path,
        [.. Split(text).Select((row, at) => row.TrimStart() switch
        {
            "" or ['#', ..] => new Row(row),
            var rest when HasDigest(rest) => ReadLine(row),
            var rest when IsConflictMark(rest) => new Row(row, Problem: "a mark of a git conflict; approve removes it"),
            _ => throw new MalformedInputException(
                path, at + 1, "not an approval: remove it, and let approve write it"),
        })],
        IsList: true);

    /// <summary>Reads the file of one change. Only a line that begins with a digest is for the suite.</summary>
    public static ApprovalFile ParseChange(string path, string text) =>
        new(path, [.. Split(text).Select(row => HasDigest(row) ? ReadLine(row) : new(row))], IsList: false);

    private static string[] Split(string text) => text.Split(["\r\n", "\n", "\r"], StringSplitOptions.None);

    private static Row ReadLine(string text) => ApprovalLine.Parse(text) is { } line
        ? new(text, line)
        : new(text, Problem: "this line is cut short or of an earlier release, and approves nothing; "
            + "approve replaces it");

    private static bool HasDigest(string text) => text.Split(' ', '\t')[0] is
    { Length: ApprovalLine.DigestLength } digest && digest.All(char.IsAsciiHexDigitLower);

    private static bool IsConflictMark(string text) =>
        text.Split(' ')[0] is "<<<<<<<" or "|||||||" or "=======" or ">>>>>>>";

    /// <summary>A line of the file: an approval, something that <c>approve</c> removes, or text for people.</summary>
    internal sealed record Row(string Text, ApprovalLine? Line = null, string? Problem = null);
}

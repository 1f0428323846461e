using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>A file of intended changes, with one <see cref="ApprovalLine"/> for each.</summary>
/// <remarks>
/// The item of a changed reply names the base's outcome, so it stops matching once the base has the change. The item of
/// a life is wider, so its line counts only while its example shows the change, which the lives decide.
/// </remarks>
internal sealed class ApprovedChanges
{
    private readonly string[] _texts;

    /// <exception cref="MalformedInputException">A line is not one that the suite printed.</exception>
    public ApprovedChanges(string path, string text)
    {
        (Path, _texts) = (path, text.ReplaceLineEndings("\n").Split('\n'));
        if (Array.FindIndex(_texts, line => !IsComment(line) && !HasDigest(line)) is >= 0 and var at)
            throw new MalformedInputException(path, at + 1, "not an approval: remove it, and let approve write it");
        Lines = [.. _texts.Select(ApprovalLine.Parse).OfType<ApprovalLine>()];
    }

    public string Path { get; }

    public ImmutableArray<ApprovalLine> Lines { get; }

    /// <summary>Checks whether the lines name every item of a changed reply, or the lives have accepted it.</summary>
    public bool Covers(TwinDifference difference) => difference.IsOfLife
        ? difference.IsApproved
        : difference.Line is { } wanted
            && wanted.Items.All(item => Lines.Any(line => line.Names(wanted.Direction, wanted.Subject, item)));

    /// <summary>Marks the approved differences, and names the lines that approve nothing.</summary>
    public TwinReport ApplyTo(TwinReport report)
    {
        report = report with
        {
            Differences = [.. report.Differences.Select(one => one with { IsApproved = Covers(one) })],
            ApprovalFile = Path,
        };
        var notes =
            from line in _texts.Index()
            let problem = FindProblem(line.Item, report)
            where problem is not null
            select $"{Path}:{line.Index + 1}: {problem}";
        return report with { Notes = [.. report.Notes.Union(notes, StringComparer.Ordinal)] };
    }

    /// <summary>
    /// Returns the file's text with a line for each of the report's changes, and without the lines that have expired.
    /// Comments stay, and so do the lines about which the report says nothing.
    /// </summary>
    /// <param name="addsLooser">Whether lost guards are approved too.</param>
    public string Update(TwinReport report, bool addsLooser)
    {
        var texts = _texts.Where(text => FindProblem(text, report) is null).ToList();
        while (texts is [.., ""])
            texts.RemoveAt(texts.Count - 1);
        foreach (var wanted in report.ListApprovals().Where(line => addsLooser || line.Direction != Direction.Looser))
        {
            var lines = texts.ConvertAll(ApprovalLine.Parse);
            var at = lines.FindIndex(line => line?.IsSameChange(wanted) == true
                && (wanted.Protocol is not null || line.HasSameExample(wanted)));
            if (at < 0)
                texts.Add($"{wanted}");
            else if (wanted.Items.Except(lines[at]!.Items, StringComparer.Ordinal).Any())
                texts[at] = $"{lines[at]!.With(wanted.Items)}";
        }

        return string.Concat(texts.Select(text => $"{text}\n"));
    }

    private static bool IsComment(string text) => text.TrimStart() is "" or ['#', ..];

    private static bool HasDigest(string text) => text.Trim().Split(' ', '\t')[0] is
    { Length: ApprovalLine.DigestLength } digest && digest.All(char.IsAsciiHexDigitLower);

    private static string? FindProblem(string text, TwinReport report) => ApprovalLine.Parse(text) switch
    {
        _ when IsComment(text) => null,
        null => "this line is cut short or of an earlier release, and approves nothing; approve replaces it",
        var line when HasExpired(line, report) => "its example no longer shows that change; approve removes it",
        _ => null,
    };

    private static bool HasExpired(ApprovalLine line, TwinReport report)
    {
        if (line.Protocol is null)
            return report.ExpiredExamples.Contains($"{line.Digest} {line.Example}", StringComparer.Ordinal);

        // Only a whole comparison of the example's protocol shows that a reply no longer differs.
        return report.Doubts.IsEmpty && report.Protocols.Any(one => one.Name == line.Protocol)
            && !report.Differences.Any(one => one.Line?.IsSameChange(line) == true);
    }
}

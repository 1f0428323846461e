using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>The intended changes: the <see cref="ApprovalLine"/>s of a folder's files, or of a single list.</summary>
/// <remarks>
/// A line counts only while its example shows the change, and expires only once its example has run without showing
/// it. The lives decide that for their examples, and the comparison of answers for requests.
/// </remarks>
internal sealed class ApprovedChanges(string path, ImmutableArray<ApprovalFile> files)
{
    /// <summary>Reads a single list.</summary>
    /// <exception cref="MalformedInputException">A line is not one that the suite printed.</exception>
    public ApprovedChanges(string path, string text)
        : this(path, [ApprovalFile.ParseList(path, text)])
    {
    }

    /// <summary>The list, or the folder with a final slash.</summary>
    public string Path => path;

    public ImmutableArray<ApprovalFile> Files => files;

    public ImmutableArray<ApprovalLine> Lines { get; } = [.. files.SelectMany(file => file.Lines)];

    /// <summary>Whether this release can run the example of a line.</summary>
    public Predicate<ApprovalLine> CanRun { get; init; } = _ => true;

    /// <summary>Checks whether a line's example has run, and no longer shows its change.</summary>
    public static bool HasExpired(ApprovalLine line, TwinReport report) =>
        report.ExpiredExamples.Contains(line.Key, StringComparer.Ordinal) && !IsFoundAgain(line, report.Differences);

    /// <summary>Checks whether the lines name every item of a changed reply, or the lives have accepted it.</summary>
    /// <param name="shown">The keys of the lines whose requests have shown their change.</param>
    public bool Covers(TwinDifference difference, IEnumerable<string>? shown = null) => difference.IsOfLife
        ? difference.IsApproved
        : Names(Lines.Where(line => Counts(line, [difference], shown ?? [])), difference);

    /// <summary>Marks the approved differences, and names the lines that approve nothing.</summary>
    public TwinReport ApplyTo(TwinReport report)
    {
        var counting = ListCounting(report);
        var notes = files.SelectMany(file => ListProblems(file, report));
        return report with
        {
            Differences = ImmutableArray.CreateRange(
                report.Differences, one => one with { IsApproved = IsApproved(one) }),
            ApprovalFile = path,
            Notes = [.. report.Notes.Union(notes, StringComparer.Ordinal)],
        };

        // The lives cannot tell whether an example that is a request still shows its change.
        bool IsApproved(TwinDifference one) => one.IsOfLife
            ? one.IsApproved && !(one.Line is { Direction: Direction.Changed, Protocol: not null } line
                && HasExpired(line, report) && !Names(counting, one))
            : Names(counting, one);
    }

    /// <summary>Lists the report's lines that have to be written for its changes to be approved.</summary>
    public List<ApprovalLine> ListMissing(TwinReport report)
    {
        var counting = ListCounting(report);

        // The lives of merged shards cannot be decided again, so their lines are looked for.
        var open = report.Differences.Where(one => one is { Fixes: null, Line: not null })
            .Where(one => !Names(one is { IsOfLife: true, IsApproved: false } ? ListAlike(one.Line!) : counting, one))
            .Select(one => one.Line!).ToList();
        return [.. report.ListApprovals().Where(line => open.Exists(line.IsSameChange))];

        IEnumerable<ApprovalLine> ListAlike(ApprovalLine wanted) =>
            counting.Where(line => line.Protocol is null && line.IsShownBy([wanted]));
    }

    /// <summary>
    /// Returns the text of a single list with the missing lines, and without expired lines and the marks of a git
    /// conflict. Comments stay, and so do the lines about which the report says nothing.
    /// </summary>
    /// <param name="addsLooser">Whether the lines that need an option are written too.</param>
    public string Update(TwinReport report, bool addsLooser) =>
        Update(report, ListMissing(report).Where(line => addsLooser || line.Option is null));

    /// <inheritdoc cref="Update(TwinReport, bool)"/>
    public string Update(TwinReport report, IEnumerable<ApprovalLine> added)
    {
        var texts = files.SelectMany(file => file.Rows)
            .Where(row => row.Line is { } line ? !HasExpired(line, report) : row.Problem is null)
            .Select(row => row.Text).ToList();
        while (texts is [.., ""])
            texts.RemoveAt(texts.Count - 1);
        foreach (var wanted in added)
        {
            var at = texts.FindIndex(text => ApprovalLine.Parse(text) is { } line && line.IsSameChange(wanted)
                && line.HasSameExample(wanted));
            if (at < 0)
            {
                texts.Add($"{wanted}");
                continue;
            }

            var comment = ApprovalLine.ReadComment(texts[at]) is not "" and var words ? $" # {words}" : "";
            texts[at] = $"{wanted.With(ApprovalLine.Parse(texts[at])!.Items)}{comment}";
        }

        return string.Concat(texts.Select(text => $"{text}\n"));
    }

    /// <summary>Checks whether the lines name a difference's fields, or else its very values.</summary>
    private static bool Names(IEnumerable<ApprovalLine> lines, TwinDifference difference)
    {
        return difference.Line is { } wanted && (NameAll(wanted.Items)
            || (difference is { IsOfLife: false, Items.IsEmpty: false } && NameAll(difference.Items)));

        bool NameAll(ImmutableArray<string> items) =>
            items.All(item => lines.Any(line => line.Names(wanted.Direction, wanted.Subject, item)));
    }

    /// <summary>Checks whether a changed reply has a line's very example. A life only quotes its line.</summary>
    private static bool IsFoundAgain(ApprovalLine line, IEnumerable<TwinDifference> differences) =>
        line.Protocol is not null && differences.Any(one => !one.IsOfLife && one.Line?.HasSameExample(line) == true);

    private static bool Counts(ApprovalLine line, IEnumerable<TwinDifference> differences, IEnumerable<string> shown) =>
        line.Requests is null || shown.Contains(line.Key, StringComparer.Ordinal) || IsFoundAgain(line, differences);

    private List<ApprovalLine> ListCounting(TwinReport report) =>
        [.. Lines.Where(line => !HasExpired(line, report) && Counts(line, report.Differences, report.ShownExamples))];

    private IEnumerable<string> ListProblems(ApprovalFile file, TwinReport report)
    {
        // A change's file stays whole while any of its lines counts.
        var isRemoved = file.IsList || file.Lines.All(line => HasExpired(line, report));
        return
            from row in file.Rows.Index()
            let problem = row.Item.Line switch
            {
                null => row.Item.Problem,
                var line when !CanRun(line) => "its example cannot be run, so it approves nothing: remove it",
                var line when isRemoved && HasExpired(line, report) =>
                    "its example no longer shows that change; approve removes it",
                _ => null,
            }
            where problem is not null
            select $"{file.Path}:{row.Index + 1}: {problem}";
    }
}

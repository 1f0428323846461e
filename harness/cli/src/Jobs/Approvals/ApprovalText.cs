using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Approvals;

/// <summary>The file of one approved change, written for a reviewer who has not read the manual.</summary>
/// <param name="Lines">The lines of its effects, the worst first.</param>
/// <param name="Differences">What a comparison has seen of them; empty for a line that is moved from a list.</param>
internal sealed partial record ApprovalText(List<ApprovalLine> Lines, List<TwinDifference> Differences)
{
    private const string ReasonTitle = "Reason:", NoReason = "(Say here why this change is intended.)";
    private const string LinesTitle = "For the suite, which reads nothing else in this file:";
    private const int Width = 116, MaxName = 48, MaxCases = 12, MaxSteps = 20;

    /// <summary>Why the change is intended, as the user has written it.</summary>
    public List<string> Reason { get; init; } = [];

    /// <summary>A sentence for each effect.</summary>
    public List<string> Titles => Group().ConvertAll(lines => ApprovalWords.Summarize(lines[0], Find(lines[0])));

    /// <summary>Two branches give the same name only to the same lines.</summary>
    public string FileName
    {
        get
        {
            var words = Lines[0].Subject is "" ? $"{Lines[0].Title} {Lines[0].Items[0]}" : Lines[0].Title;
            var name = NotInName.Replace(words.ToLowerInvariant(), "-");
            var digest = ApprovalLine.Hash(string.Join('\n', Lines))[..8];
            return $"{name[..Math.Min(name.Length, MaxName)].Trim('-')}-{digest}{ApprovalPlace.Extension}";
        }
    }

    [GeneratedRegex("[^a-z0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex NotInName { get; }

    [GeneratedRegex(@"[0-9]{4}/[0-9]{2}/[0-9]{2} [0-9:.]+ ", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex LogTime { get; }

    public static List<string> ReadReason(ApprovalFile file) =>
    [
        .. file.Rows.SkipWhile(row => !row.Text.StartsWith(ReasonTitle, StringComparison.Ordinal))
            .TakeWhile(row => row.Line is null && row.Text != LinesTitle)
            .Select((row, at) => (at == 0 ? row.Text[ReasonTitle.Length..] : row.Text).Trim())
            .Where(text => text is not ("" or NoReason)),
    ];

    public override string ToString()
    {
        var titles = Titles;
        IEnumerable<string>[] parts =
        [
            titles is [_] ? [] : Section($"This change has {titles.Count} effects:", titles),
            .. Group().SelectMany(Describe),
            [ReasonTitle, .. Reason.DefaultIfEmpty(NoReason).Select(text => $"  {text}")],
            [LinesTitle, .. Lines.Select(line => $"{line}")],
        ];
        return string.Join("\n\n", parts.Select(part => string.Join('\n', part)).Where(part => part is not "")) + "\n";
    }

    /// <summary>All text below a title is indented, so that a node's words can never be read as an approval.</summary>
    private static List<string> Section(string title, IEnumerable<string> texts) =>
        texts.SelectMany(text => TextLayout.Break(ApprovalLine.Clean(text), Width)
            .Select((line, at) => (at == 0 ? "  " : "    ") + line)).ToList() is [_, ..] lines
            ? [title, .. lines]
            : [];

    private static List<string> Limit(List<string> texts, int count) =>
        texts.Count <= count ? texts : [.. texts[..(count - 2)], $"({texts.Count - count + 1} more)", texts[^1]];

    private static List<string> ListSteps(ApprovalLine line, TwinDifference? seen) =>
        line.Protocol is null && Life.TryParse(line.Example) is { } life ? [.. life.Describe()]
        : seen is { IsOfLife: false } ? [.. seen.Requests.Select(TwinDifference.Shorten)]
        : [line.Example];

    /// <summary>An exit is named by the start of its error, and its log line has the rest.</summary>
    private static IEnumerable<string> ListLogs(TwinDifference? seen) => (seen?.Evidence ?? [])
        .Where(text => LogTime.IsMatch(text)).Select(text => LogTime.Replace(text, "")).Take(2);

    private static IEnumerable<string> ListCases(ApprovalLine line) =>
        line is { Items.Length: 1 } and ({ Protocol: null } or { Direction: Direction.Reworded or Direction.Changed })
        || ApprovalWords.FindCall(line) is not null
            ? []
            : line.Items.Select(item => ApprovalWords.Explain(line, item));

    /// <summary>Puts the lines of one effect together. A new refusal can take the place of other refusals.</summary>
    private List<List<ApprovalLine>> Group()
    {
        var groups = new List<List<ApprovalLine>>();
        foreach (var line in Lines)
        {
            var same = groups.Find(group => line.Direction == Direction.Reworded && group.SelectMany(ListSeen)
                .Any(one => ListSeen(line).Any(other => DifferenceGroups.IsSameChange(one, other))));
            if (same is null)
                groups.Add(same = []);
            same.Add(line);
        }

        return groups;
    }

    private IEnumerable<IEnumerable<string>> Describe(List<ApprovalLine> lines)
    {
        var (first, seen) = (lines[0], Find(lines[0]));
        var (before, now) = ApprovalWords.Contrast(first, seen);
        var others = lines.Skip(1).Select(line => ApprovalWords.Contrast(line, Find(line)).Before);
        return
        [
            TextLayout.Break(ApprovalLine.Clean(ApprovalWords.Summarize(first, seen)), Width),
            Section("What was done:", Limit(ListSteps(first, seen), MaxSteps)),
            Section("Before:", [before]),
            Section("Now:", [now]),
            Section("From the logs:", first.Direction == Direction.Changed ? [] : ListLogs(seen)),
            Section("All cases that this approves:", Limit([.. ListCases(first)], MaxCases)),
            Section("The new error also replaces these, for input that was already refused:", others),
            Section("Does it weaken a guard?", [ApprovalWords.Assess(lines, seen)]),
        ];
    }

    private IEnumerable<TwinDifference> ListSeen(ApprovalLine line) =>
        Differences.Where(one => one.Line!.IsSameChange(line));

    private TwinDifference? Find(ApprovalLine line) => ListSeen(line).MaxBy(one => one.Line!.HasSameExample(line));
}

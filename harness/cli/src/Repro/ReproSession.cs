using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.KnownIssues;
using Elastickv.Jepsen.Cli.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>The three forms of <c>repro</c>, and what they print: one bug, several, or the proof of a fix.</summary>
internal sealed class ReproSession(IReproducer build, TextWriter output, CancellationToken stop)
{
    private const string Unconfirmed = "This reproduction is not known to show the bug: confirm it with --against.";
    private const string Unproven = "To prove a fix, add --against OLD_BUILD. That also tests what it may have broken.";

    /// <summary>What a line with the verdict ends in, if the build is not the user's.</summary>
    public string Mark { get; init; } = "";

    /// <summary>The lists, which say what is marked as fixed.</summary>
    public KnownIssueChoice Known { get; init; } = KnownIssueChoice.Nothing;

    /// <summary>The options that name the project file, if it was typed; null without a project.</summary>
    public string[]? Project { get; init; }

    public async Task<Verdict> TryOneAsync(KnownIssue issue)
    {
        Introduce(issue);
        var result = await build.ProvokeAsync(issue, stop);
        if (result.Verdict == Verdict.Valid && !Known.Dropped.Contains(issue.Id))
            Say(issue.Reproduction?.Seen is null ? Unconfirmed : Unproven);
        return Conclude(issue, result);
    }

    /// <summary>Entries without a reproduction are listed, but do not decide the verdict.</summary>
    public async Task<Verdict> TryAllAsync(IReadOnlyList<KnownIssue> issues)
    {
        var rows = new List<(KnownIssue Issue, ReproResult Result)>();
        foreach (var issue in issues)
            rows.Add((issue, await TryAmongOthersAsync(issue, $"[{rows.Count + 1}/{issues.Count}] ")));
        var cells =
            from row in rows
            let harm = HarmOrder.Describe(row.Issue.MainHarm)
            let text = row.Result.Verdict switch
            {
                Verdict.Unknown => row.Result.Reason,
                Verdict.Valid when row.Issue.Reproduction?.Seen is null => Unconfirmed,
                Verdict.Invalid when Known.Dropped.Contains(row.Issue.Id) => $"It is back. {row.Issue.Summary}",
                _ => row.Issue.Summary,
            }
            select new[] { row.Issue.Id, harm, row.Result.Status, text ?? "" };
        var counts = rows.OrderByDescending(row => row.Result.Verdict)
            .CountBy(row => row.Result.Status, StringComparer.Ordinal)
            .Select(same => $"{same.Value} {same.Key}");
        Print(["", .. ColumnText.Fit(["id", "harm", "result", ""], cells), ""]);
        Print($"{string.Join(", ", counts)}.{Mark}");
        return rows.Where(row => row.Issue.ReproducedBy is not null).Max(row => (Verdict?)row.Result.Verdict)
            ?? Verdict.Unknown;
    }

    /// <param name="issue">The bug that was fixed.</param>
    /// <param name="old">The build before the fix.</param>
    public async Task<Verdict> ProveFixAsync(KnownIssue issue, IReproducer old)
    {
        Introduce(issue);
        var after = await build.ProvokeAsync(issue, stop);
        if (after.Verdict != Verdict.Valid)
            return Conclude(issue, after);
        var before = await old.ProvokeAsync(issue, stop);
        Print([.. Indent(before), $"Old build: {before.Reason}.", $"New build: {after.Reason}."]);
        if (before.Verdict != Verdict.Invalid)
        {
            Say($"UNKNOWN: the old build did not show {issue.Id} either. Check --against, or raise --repeat.{Mark}");
            return Verdict.Unknown;
        }

        List<KnownIssue> gone = [issue, .. await FindGoneSiblingsAsync(issue, old)];
        stop.ThrowIfCancellationRequested();
        var (ids, files) = (string.Join(',', gone.Select(one => one.Id)), new ReproFiles(Known));
        var scenarios = gone.SelectMany(one => FixScenarios.List(one, files)).Distinct(StringComparer.Ordinal).ToList();
        Say($"With {ids} marked as fixed, the build must pass {string.Join(", ", scenarios)}:");
        foreach (var scenario in scenarios)
        {
            if (await build.RunWithoutAsync(scenario, gone, stop) is not { Verdict: not Verdict.Valid } failed)
                continue;
            Print([.. Indent(failed), ""]);
            Say($"NOT PROVEN: the reproduction of {issue.Id} passes, but {failed.Reason}.{Mark}");
            return failed.Verdict;
        }

        var record = ShellWords.Join([Executable.Name, "known-issue", "--fixed", ids, .. Project ?? []]);
        Print("");
        if (!gone.TrueForAll(one => Known.Dropped.Contains(one.Id)))
        {
            Print(Project is null
                ? $"Next: run init and then {record}, or add --drop-known {ShellWords.Quote(ids)} to your jobs."
                : $"Next, record it in {ProjectFile.Name}: {record}");
        }

        Say($"FIXED: {issue.Id} is gone, and the build passes {string.Join(", ", scenarios)}.{Mark}");
        return Verdict.Valid;
    }

    /// <summary>The open bugs with the same root that the old build shows, and the new one does not.</summary>
    private async Task<List<KnownIssue>> FindGoneSiblingsAsync(KnownIssue issue, IReproducer old)
    {
        var gone = new List<KnownIssue>();
        foreach (var other in Known.Issues.Where(one => one.Root is not null && one.Root == issue.Root))
        {
            if (other.Id != issue.Id && (await TryAmongOthersAsync(other, "Same root: ", old)).Verdict == Verdict.Valid)
                gone.Add(other);
        }

        return gone;
    }

    private static IEnumerable<string> Indent(ReproResult result) => result.Details.Select(line => $"  {line}");

    /// <summary>Neither Ctrl-C nor an entry that cannot be planned costs the results of the others.</summary>
    private async Task<ReproResult> TryAmongOthersAsync(KnownIssue issue, string label, IReproducer? old = null)
    {
        ReproResult result;
        try
        {
            stop.ThrowIfCancellationRequested();
            Introduce(issue, label);
            result = await build.ProvokeAsync(issue, stop);
            if (result.Verdict == Verdict.Valid && old is not null
                && await old.ProvokeAsync(issue, stop) is { Verdict: not Verdict.Invalid } before)
                result = new(Verdict.Unknown, $"the old build did not show it either: {before.Reason}");
        }
        catch (PlanException failure)
        {
            result = new(Verdict.Unknown, failure.Message);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return new(Verdict.Unknown, "the command was stopped");
        }

        Say($"  {result.Status}: {result.Reason}");
        return result;
    }

    private void Introduce(KnownIssue issue, string label = "") => Print(issue.Summary is { } summary
        ? TextLayout.Break($"{label}{issue.Id} ({HarmOrder.DescribeHarms(issue)}): {summary}", TextLayout.Columns)
        : [label + issue.Id]);

    private Verdict Conclude(KnownIssue issue, ReproResult result)
    {
        Print([.. Indent(result), ""]);
        if (result.Verdict == Verdict.Invalid)
            Print(issue.Source.Select(place => $"Look at: {place}"));
        var isBack = result.Verdict == Verdict.Invalid && Known.Dropped.Contains(issue.Id);
        var subject = isBack ? $"{issue.Id} is back" : issue.Id;
        Say($"{result.Status.ToUpperInvariant()}: {subject}: {result.Reason.TrimEnd('.')}.{Mark}");
        return result.Verdict;
    }

    private void Say(string text) => Print(TextLayout.Fit(text));

    private void Print(params IEnumerable<string> lines)
    {
        foreach (var line in lines)
            output.WriteLine(PrintableText.Of(line.ReplaceLineEndings(" ")));
    }
}

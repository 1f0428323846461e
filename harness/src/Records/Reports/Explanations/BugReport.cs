using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>
/// Formats a run as a ready-to-file Markdown bug report: the build, each new cause's expected and observed behaviour
/// with evidence, and reproduction steps.
/// </summary>
internal static class BugReport
{
    /// <summary>The maximum report length, below GitHub's limit of 65,536 characters per issue.</summary>
    internal const int MaxLength = 60_000;

    private const int MaxTitle = 200;
    private const int MaxListed = 20;

    /// <param name="verdict">The run's verdict, with at least one cause.</param>
    /// <param name="campaign">The folder of the run's campaign, which may have its request files.</param>
    /// <param name="describeFile">Returns the paragraphs that give a request file's steps as plain commands.</param>
    public static string Of(
        StoredRun run,
        RunVerdict verdict,
        string? campaign = null,
        Func<string, IEnumerable<string>>? describeFile = null)
    {
        // Known bugs are only named, unless the run has nothing else, or a comparison blames the build for them.
        var blamed = StoredOutcome.ReadBlamedIssues(run.Folder);
        var isNew = verdict.Causes.ToLookup(cause => !CauseSection.IsCovered(cause) || blamed.Contains(cause.Known));
        var causes = isNew[isNew.Contains(true)].ToList();
        var text = new StringBuilder();
        if (verdict.Verdict == Verdict.Invalid)
        {
            text.Paragraph($"# {Title(run, causes[0])}");
        }
        else
        {
            text.Paragraph("# Unknown result");
            text.Paragraph("No violation was proven, so this is not a bug report. These checks could not be completed.");
        }

        text.Paragraph("## Build").Paragraph(string.Join('\n', DescribeBuild(run).Select(line => $"- {line}")));
        var shown = 0;
        for (; shown < causes.Count && text.Length < MaxLength / 2; shown++)
        {
            if (causes.Count > 1)
                text.Paragraph($"## {shown + 1}. {Title(run, causes[shown])}");
            new CauseChapter(text, run, causes[shown], heading: causes.Count > 1 ? "###" : "##").Append();
            foreach (var place in KnownIssueSection.FindSource(run, causes[shown]))
                text.Paragraph($"Look at {Markdown.Text(place)}.");
        }

        if (shown < causes.Count)
        {
            text.Paragraph($"## {TextLayout.Count(causes.Count - shown, "more cause")}");
            text.Paragraph(string.Join('\n', causes.Skip(shown).Take(MaxListed).Select(cause => $"- {Title(run, cause)}")));
        }

        ReproductionChapter.Append(text, run, causes[..shown], campaign, describeFile ?? (_ => []));
        if (isNew.Count > 1)
        {
            var ids = isNew[false].Select(cause => IssueReference.Parse(cause.Known!).Id);
            var list = TextLayout.Shorten(string.Join(", ", ids.Distinct(StringComparer.Ordinal)), MaxTitle);
            text.Paragraph($"The run also showed these known issues: {Markdown.Text(list)}.");
        }

        return text.ToString();
    }

    internal static StringBuilder Paragraph(this StringBuilder text, string paragraph) => text.Append(paragraph).Append("\n\n");

    internal static string Capitalize(string clause) => clause.Length == 0 ? clause : char.ToUpperInvariant(clause[0]) + clause[1..];

    private static string Title(StoredRun run, Cause cause) =>
        Markdown.Text(Capitalize(TextLayout.Shorten(RunPaths.Strip(cause.What, run.Folder), MaxTitle)));

    private static IEnumerable<string> DescribeBuild(StoredRun run)
    {
        var (settings, subject) = (run.Plan.Settings, RunSubject.In(run.Timeline));
        if (subject is not null)
        {
            var node = subject.Driver == RunSubject.DockerDriver
                ? $"image {Markdown.Code(subject.Node)}"
                : $"binary {Markdown.Code(Path.GetFileName(subject.Node))}";
            yield return $"Node: {node}{(subject.Digest is null ? "" : $", {Markdown.Code(subject.Digest)}")}"
                + Markdown.Text(run.Tested.Mark);
        }

        yield return $"Commit: {(subject?.Commit is { } commit ? Markdown.Code(commit) : "not recorded")}"
            + (subject is { IsModified: true } ? " with local changes" : "");
        if (settings.Defect is { } defect)
            yield return $"Planted defect: {Markdown.Code(defect)}";
        if (subject is { Arguments.IsDefaultOrEmpty: false })
            yield return $"Extra arguments: {Markdown.Code(string.Join(' ', subject.Arguments))}";
        if (subject is { Variables.IsDefaultOrEmpty: false })
            yield return $"Extra environment: {Markdown.Code(string.Join(' ', subject.Variables))}";
        var version = subject?.Suite is { } suite ? $" {Markdown.Code(suite)}" : "";
        var scenario = run.Plan.Scenario is { } card ? $"scenario {Markdown.Code(card.Name)}, " : "";
        yield return string.Create(
            CultureInfo.InvariantCulture,
            $"Found by: elastickv-jepsen{version}, a black-box test; {scenario}seed {run.Plan.Seed}");
        yield return $"Run: {Markdown.Code(run.Folder.Label)}";
    }
}

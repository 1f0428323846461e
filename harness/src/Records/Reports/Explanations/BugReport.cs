using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>A run as a report for the authors of the database, in Markdown: for each cause what was expected, what was seen, what proves it, and how to see it again.</summary>
public static class BugReport
{
    /// <param name="run">The run.</param>
    /// <param name="verdict">Its judgement, with at least one cause.</param>
    public static string Of(StoredRun run, RunVerdict verdict)
    {
        var settings = run.Plan.Settings;
        var text = new StringBuilder();
        text.AppendLine(CultureInfo.InvariantCulture, $"# {Sentence(verdict.Causes[0].What)}");
        text.AppendLine();
        var plan = run.Plan.Scenario is { } scenario ? $"scenario {Markdown.Text(scenario.Name)}, " : "";
        text.AppendLine(
            CultureInfo.InvariantCulture,
            $"Found by a black-box run on {settings.Nodes} nodes ({plan}seed {run.Plan.Seed}, workload {Markdown.Text(settings.Workload)}, {settings.Concurrency} clients).");
        if (RunSubject.In(run.Timeline) is { } subject)
            text.AppendLine().AppendLine(Describe(subject));
        foreach (var cause in verdict.Causes)
            CauseChapter.Append(text, run, cause, isOnly: verdict.Causes.Length == 1);
        ReproductionChapter.Append(text, run);
        return text.ToString();
    }

    internal static string Sentence(string clause) => Markdown.Text(char.ToUpperInvariant(clause[0]) + clause[1..]);

    private static string Describe(RunSubject subject)
    {
        string?[] parts =
        [
            $"{(subject.Driver == RunSubject.DockerDriver ? "image" : "binary")} {Markdown.Code(subject.Node)}",
            subject.Digest is null ? null : Markdown.Code(subject.Digest),
            subject.Commit is null ? "commit not recorded" : $"commit {Markdown.Code(subject.Commit)}",
            subject.Defect is null ? null : $"planted defect {Markdown.Code(subject.Defect)}",
            subject.Arguments.IsDefaultOrEmpty ? null : $"extra arguments {Markdown.Code(string.Join(' ', subject.Arguments))}",
        ];
        return $"**Node:** {string.Join(", ", parts.OfType<string>())}.";
    }
}

using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the collapsed known-issues section of a run's CI job summary.</summary>
internal static class KnownIssueMarkdown
{
    public static void AppendFolded(StringBuilder text, IReadOnlyList<Cause> causes, Action<int> appendCause)
    {
        if (causes.Count == 0)
            return;
        var count = causes.DistinctBy(cause => cause.Known, StringComparer.Ordinal).Count();
        text.Append('\n').Paragraph($"<details><summary>{TextLayout.Count(count, "known issue")}</summary>");
        foreach (var (index, cause) in causes.Index())
        {
            appendCause(index);
            text.Append('\n').Paragraph(Describe(IssueReference.Parse(cause.Known!)));
        }

        text.Append("</details>\n");
    }

    private static string Describe(IssueReference issue) => $"Known issue {Markdown.Text(issue.Id)}" + issue switch
    {
        { Url: { } url } => $": <{url}>",
        { Description: { } row } => $" ({Markdown.Code(issue.Link)}). {row.Text} Harm: {row.Harm}.",
        { Link: "" } => ".",
        _ => $": {Markdown.Text(issue.Link)}",
    };
}

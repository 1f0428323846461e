using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats a run as a Markdown CI job summary, with new causes first and known issues collapsed.</summary>
internal static class RunMarkdown
{
    private const int MaxItems = 10;
    private const int MaxText = 600;

    public static string Format(StoredRun run, RunVerdict verdict)
    {
        var (overview, text) = (new RunOverview(verdict), new StringBuilder("\n"));
        var outcome = overview.Outcome;
        text.Paragraph($"## {Escape(run.Folder.Label)}: {overview.Heading}");
        text.Paragraph($"{overview.Conclusion} (seed {run.Plan.Seed}).{Escape(run.Tested.Mark)}");
        if (run.Tested.Warning is { } warning)
            text.Paragraph($"**Warning:** {Escape(warning)}");
        text.Paragraph(string.Join('\n', run.Tested.Facts.Select(fact => $"- {fact.Label}: {Escape(fact.Value)}")));
        foreach (var cause in outcome.NewCauses.Take(MaxItems))
            AppendCause(cause);
        foreach (var reason in overview.Reasons.Take(MaxItems))
            text.Paragraph($"- Reason: {Escape(reason.Text)}. **Next:** {Escape(reason.Next)}");
        var replay = ReplayCommand.Rollout(run.Folder.Plan, run.Subject);
        text.Paragraph("To replay it:");
        text.Paragraph(Markdown.Block([PortableCommand.Format(replay, Environment.CurrentDirectory)], "sh"));
        KnownIssueMarkdown.AppendFolded(text, outcome.KnownCauses, index => AppendCause(outcome.KnownCauses[index]));
        return text.ToString();

        void AppendCause(Cause cause) =>
            text.Paragraph($"### {Escape(cause.What)}")
                .Paragraph($"Proof: {Escape(cause.Proof ?? cause.First.Message)}");

        string Escape(string value) => Markdown.Text(TextLayout.Shorten(RunPaths.Strip(value, run.Folder), MaxText));
    }
}

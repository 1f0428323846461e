using System.Text;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>
/// Formats a run's <c>summary.txt</c>: the verdict first, then causes, settings, findings and events.
/// </summary>
internal static class Summary
{
    public static string Of(StoredRun run, RunVerdict verdict)
    {
        var text = new StringBuilder();
        var overview = new RunOverview(run, verdict);
        text.Append(Headline(overview)).AppendLine(run.Tested.Mark);
        text.AppendLine(PrintableText.Of($"Tested: {run.Tested.Build}"));
        if (run.Tested.Warning is { } warning)
            text.AppendLine(PrintableText.Of($"Warning: {warning}"));
        text.AppendLine();
        var reasons = overview.Reasons.SelectMany(reason => (string[])[reason.Text, $"  next: {reason.Next}"]);
        Append(text, "Why it is unknown", reasons);
        Append(text, FormatSection.Title, FormatSection.Lines(verdict));
        if (ComparisonFile.Read(run.Folder) is { } compared)
            Append(text, "Against the base", [compared.Reason, .. compared.Causes.Select(cause => $"{cause}")]);
        var causes = verdict.Verdict == Verdict.Invalid ? verdict.Causes : overview.Hints;
        Append(text, "Causes", CauseSection.Lines(HarmOrder.Sort(causes, run.KnownIssues)));
        Append(text, "Known issues", KnownIssueSection.Lines(run, verdict));
        Append(text, "Read with", FormatSection.Assumptions(run));
        Append(text, "Run", RunSection.Lines(run));
        Append(text, "Scenario", ScenarioSection.Lines(run, verdict));
        Append(text, "Workarounds", verdict.Workarounds.Select(count => count.ToString()));
        Append(text, "Not tested", UntestedSection.Lines(verdict));
        Append(text, "Not seen", CollectionChecker.DescribeUnseen([verdict]));
        Append(text, ReadableSection.Title, ReadableSection.Lines(verdict));
        Append(text, "Checkers", CheckerSection.Lines(verdict));
        Append(text, "Findings", FindingSection.Lines(run, verdict));
        Append(text, "Rollout", RolloutSection.Lines(run.Timeline));
        Append(text, ShareSection.Title, ShareSection.Lines(verdict));
        Append(text, RequestSection.Title, RequestSection.Lines(verdict));
        Append(text, "Longest gap in writes", WriteGapSection.Lines(run, verdict));
        Append(text, "Faults", FaultSection.Lines(run.Timeline, verdict));
        Append(text, "Disks captured", CaptureSection.Lines(run.Timeline));
        Append(text, "Node exits and refused starts", NodeSection.Lines(run.Timeline));
        Append(text, "Operations", OperationSection.Lines(run.History));
        Append(text, "Replay", ReplaySection.Lines(run));
        return text.ToString();
    }

    private static string Headline(RunOverview overview) => overview.Violations == 0
        ? $"{overview.Conclusion}."
        : $"{overview.Conclusion}. {TextLayout.Count(overview.Violations, "violation")} in all.";

    private static void Append(StringBuilder text, string title, IEnumerable<string> lines)
    {
        var any = false;
        foreach (var line in lines)
        {
            if (!any)
                text.AppendLine(title);
            any = true;
            text.Append("  ").AppendLine(PrintableText.Of(line));
        }

        if (any)
            text.AppendLine();
    }
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>One row of a report, such as a failure. All of it is plain text, which may come from a node.</summary>
/// <remarks>
/// The screen, the page, the Markdown summary and JUnit show a failure's parts in one order: what broke, the steps,
/// expected and actual, the evidence, and the command that shows it again.
/// </remarks>
internal sealed record ReportItem(string Label, string Text, Tone Tone = Tone.Plain)
{
    /// <summary>The label of a change that fails only because nobody has approved it.</summary>
    public const string Review = "review";

    public const string NoApproval = "This failure cannot be approved.";

    public string? Id { get; init; }

    public Urgency Urgency { get; init; } = Urgency.Reply;

    /// <summary>The shortest requests or steps that show the failure.</summary>
    public ImmutableArray<string> Steps { get; init; } = [];

    /// <summary>The state after each step. The page shows it in place of <see cref="Steps"/>.</summary>
    public StateDiagram? Diagram { get; init; }

    public Contrast? Contrast { get; init; }

    /// <summary>An explanation of the item's impact for operators.</summary>
    public string? Meaning { get; init; }

    /// <summary>Failed requests, log lines and places in files. Each line begins with its source and a colon.</summary>
    public ImmutableArray<string> Evidence { get; init; } = [];

    /// <summary>The folder with the nodes' logs and disks.</summary>
    public string? Files { get; init; }

    /// <summary>The escaped relative path from the page to the report of the item's run.</summary>
    public string? RunLink { get; init; }

    /// <summary>Supporting details, which the report shows in small print.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>The other failures that probably have the same cause.</summary>
    public ImmutableArray<ReportItem> Symptoms { get; init; } = [];

    /// <summary>The database commands that went wrong, by which failures of different stages are grouped.</summary>
    public ImmutableArray<string> WrongCommands { get; init; } = [];

    /// <summary>The known-issue ids in the label and notes that the HTML report turns into links.</summary>
    public ImmutableArray<string> Issues { get; init; } = [];

    public string? Command { get; init; }

    /// <summary>How to accept the failure, and the line to copy for that.</summary>
    public (string Advice, string Text)? Remedy { get; init; }

    /// <summary>A sentence for the pages on whether <c>approve</c> can accept the failure.</summary>
    public string? Approval { get; init; }

    /// <summary>What to do if this is the worst item of its report.</summary>
    public Advice? Next { get; init; }

    /// <summary>An escaped relative path, or an HTTP address.</summary>
    public string? Link { get; init; }

    public string SymptomsTitle => Tone == Tone.Bad && Label != Review
        ? $"{TextLayout.Count(Symptoms.Length, "more symptom")}, probably of the same bug"
        : $"{TextLayout.Count(Symptoms.Length, "more example")} of this change";

    public static ReportItem Problem(Verdict verdict, string text) =>
        verdict == Verdict.Invalid ? new("failed", text, Tone.Bad) : new("unknown", text, Tone.Warning);

    /// <summary>Returns the remedies of the item and its symptoms, with the lines of equal advice together.</summary>
    public IEnumerable<(string Advice, List<string> Lines)> ListRemedies() =>
        from item in Symptoms.Prepend(this)
        where item.Remedy is not null
        group item.Remedy!.Value.Text by item.Remedy!.Value.Advice into same
        let lines = same.Distinct(StringComparer.Ordinal).ToList()
        select (lines.Count == 1 ? same.Key : $"{same.Key}, and those of its symptoms", lines);

    /// <summary>Returns everything but the title as indented lines, shortened for a screen.</summary>
    public IEnumerable<string> ListDetails() => ItemText.Format(this, isWhole: false);
}

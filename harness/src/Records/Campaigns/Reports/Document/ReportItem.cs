using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>One row of a section. All of it is plain text, which may come from a node.</summary>
internal sealed record ReportItem(string Label, string Text, Tone Tone = Tone.Plain)
{
    public string? Id { get; init; }

    /// <summary>An explanation of the item's impact for operators.</summary>
    public string? Meaning { get; init; }

    /// <summary>Supporting details, which the report shows in small print.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>The known-issue ids in the label and notes that the HTML report turns into links.</summary>
    public ImmutableArray<string> Issues { get; init; } = [];

    public string? Command { get; init; }

    /// <summary>An escaped relative path, or an HTTP address.</summary>
    public string? Link { get; init; }

    public static ReportItem Problem(Verdict verdict, string text) =>
        verdict == Verdict.Invalid ? new("failed", text, Tone.Bad) : new("unknown", text, Tone.Warning);

    /// <summary>Returns the notes and replay command as indented lines.</summary>
    public IEnumerable<string> ListDetails() =>
        Notes.Concat(Command is null ? [] : [$"replay: {Command}"]).Select(line => $"   {line}");
}

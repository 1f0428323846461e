using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>One row of a section. All of it is plain text, which may come from a node.</summary>
internal sealed record ReportItem(string Label, string Text, Tone Tone = Tone.Plain)
{
    /// <summary>Its anchor in a page.</summary>
    public string? Id { get; init; }

    /// <summary>What it means for an operator.</summary>
    public string? Meaning { get; init; }

    /// <summary>Evidence, in small print.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>The ids of known issues in its label and notes, which a page links to their rows.</summary>
    public ImmutableArray<string> Issues { get; init; } = [];

    public string? Command { get; init; }

    /// <summary>An escaped relative path, or an HTTP address.</summary>
    public string? Link { get; init; }
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>What stands behind findings, as a report has it.</summary>
/// <param name="What">What went wrong.</param>
/// <param name="Expected">What a sound database does instead.</param>
/// <param name="At">Seconds since the start of the run until it showed, where that is known.</param>
/// <param name="After">What was done to the cluster at that moment, or last before it.</param>
/// <param name="Violations">How many violations it explains.</param>
/// <param name="First">The number of the finding that shows it first, from 0.</param>
/// <param name="Message">What that finding says.</param>
internal sealed record PageCause(
    string What, string? Expected, double? At, string? After, int Violations, int First, string Message)
{
    /// <summary>In old verdicts, its mechanism.</summary>
    public string? Signature { get; init; }

    public IssueReference? Issue { get; init; }

    /// <summary>What the known issue excused; null if it matched by its symptom alone.</summary>
    public string? Explained { get; init; }

    public ImmutableArray<string> NotAccepted { get; init; } = [];

    /// <summary>The lines of its Go stacks.</summary>
    public IEnumerable<string> Stacks { get; init; } = [];

    public static PageCause Of(Cause cause, ListedFindings findings, ImmutableArray<KnownIssue> issues) => new(
        cause.What,
        cause.Expected,
        cause.Time is { } time ? PageContent.Seconds(time) : null,
        cause.After,
        cause.Violations,
        findings.IndexOf(cause.First),
        cause.Proof ?? cause.First.Message)
    {
        Signature = cause.Signature ?? cause.Mechanism,
        Issue = cause.Known is { } known ? IssueReference.Parse(known, issues) : null,
        Explained = cause.Explained,
        NotAccepted = cause.NotAccepted,
        Stacks = cause.Stacks.SelectMany(stack => stack.FormatLines()),
    };
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>A failure cause as serialized for the HTML report.</summary>
/// <param name="Expected">The correct behaviour.</param>
/// <param name="At">Seconds since the start of the run until it showed, where that is known.</param>
/// <param name="After">The fault or step that preceded the cause.</param>
/// <param name="Violations">How many violations it explains.</param>
/// <param name="First">The index of the cause's first finding.</param>
/// <param name="Message">That finding's message.</param>
internal sealed record PageCause(
    string What, string? Expected, double? At, string? After, int Violations, int First, string Message)
{
    /// <inheritdoc cref="CauseIdentity.Key"/>
    public string? Identity { get; init; }

    public IssueReference? Issue { get; init; }

    /// <summary>The summary of the known issue that covers the cause, since <c>What</c> is only a symptom.</summary>
    public string? Summary { get; init; }

    /// <summary>The evidence that the known issue explained; null if it matched by symptom only.</summary>
    public string? Explained { get; init; }

    public ImmutableArray<string> NotAccepted { get; init; } = [];

    /// <summary>The formatted lines of the related Go stack traces.</summary>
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
        Identity = CauseIdentity.Of(cause).Key,
        Issue = cause.Known is { } known ? IssueReference.Parse(known, issues) : null,
        Summary = CauseIdentity.IsCovered(cause)
            ? issues.FirstOrDefault(issue => IssueReference.Names(cause.Known, issue))?.Summary
            : null,
        Explained = cause.Explained,
        NotAccepted = cause.NotAccepted,
        Stacks = cause.Stacks.SelectMany(stack => stack.FormatLines()),
    };
}

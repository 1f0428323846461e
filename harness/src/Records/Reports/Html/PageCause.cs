using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>What stands behind findings, as a report has it.</summary>
/// <param name="What">What went wrong.</param>
/// <param name="Expected">What a sound database does instead.</param>
/// <param name="At">Seconds since the start of the run until it showed, where that is known.</param>
/// <param name="After">What was done to the cluster at that moment, or last before it.</param>
/// <param name="Findings">How many findings it explains.</param>
/// <param name="First">The number of the finding that shows it first, from 0; null if the report has it not.</param>
/// <param name="Message">What that finding says.</param>
internal sealed record PageCause(string What, string? Expected, double? At, string? After, int Findings, int? First, string Message)
{
    /// <summary>The known issue that covers it, with what that excused; null if it is new.</summary>
    public string? Known { get; init; }

    /// <summary>The lines of its Go stacks.</summary>
    public IEnumerable<string> Stacks { get; init; } = [];

    public static PageCause Of(Cause cause, ImmutableArray<Finding> findings) => new(
        cause.What,
        cause.Expected,
        cause.Time is { } time ? PageContent.Seconds(time) : null,
        cause.After,
        cause.Findings,
        findings.IndexOf(cause.First) is >= 0 and var first ? first : null,
        cause.First.Message)
    {
        Known = CauseSection.IsCovered(cause) ? $"{cause.Known}: {cause.Explained ?? "matched by symptom alone"}" : null,
        Stacks = cause.Stacks.SelectMany(stack => stack.FormatLines()),
    };
}

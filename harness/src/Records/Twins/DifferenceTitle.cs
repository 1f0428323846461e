using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>Names a difference for a reader who knows neither the kinds of test nor the syntax of approvals.</summary>
internal static class DifferenceTitle
{
    private const string LifePrefix = "lives: ";
    private const int MaxQuoted = 80;

    public static string Format(TwinDifference difference)
    {
        var cause = difference.Cause.StartsWith(LifePrefix, StringComparison.Ordinal)
            ? difference.Cause[LifePrefix.Length..]
            : difference.Cause;
        if (!difference.IsOfLife)
            return cause;
        var subject = difference.Subject switch
        {
            null or "" => "a step",
            "start" or "read" or "write" => $"a {difference.Subject}",
            "hold" => "a paused key change",
            var name => name,
        };
        var (old, now) = (Quote(difference.Baseline), Quote(difference.Candidate));
        return difference.Direction switch
        {
            Direction.Looser => $"a guard is gone at {subject}; before: {old}",
            Direction.Stricter => $"{subject} is now refused: {now}",
            Direction.Halts => $"a node now stops or stalls at {subject}: {now}",
            Direction.Reworded => $"an error is reworded: {old} -> {now}",
            Direction.Changed => $"{subject} has another result: {old} -> {now}",
            _ => cause,
        };
    }

    private static string Quote(string outcome) => TextLayout.Clip(outcome, MaxQuoted);
}

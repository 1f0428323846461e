using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <param name="Alarms">The checkers that found a violation.</param>
/// <param name="Lasted">From the start of the cluster to the verdict.</param>
internal sealed record TrialOutcome(Trial Trial, Verdict Verdict, ImmutableArray<string> Alarms, TimeSpan Lasted)
{
    /// <summary>The guarantees that the defect violates but the report would not mark as broken.</summary>
    public ImmutableArray<string> MissedPromises { get; init; } = [];

    /// <summary>
    /// Whether the expected checker caught the defect and the report marks the violated guarantees as broken. Without a
    /// defect, whether the verdict was not invalid.
    /// </summary>
    public bool IsExpected => Trial.Defect is { } defect
        ? Alarms.Contains(defect.Checker) && MissedPromises.IsEmpty
        : Verdict != Verdict.Invalid;

    public override string ToString()
    {
        var seconds = string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{Lasted.TotalSeconds:0} s");
        var said = Alarms.IsEmpty ? VerdictName.Of(Verdict) : string.Join(", ", Alarms);
        var wanted = Trial.Defect switch
        {
            _ when IsExpected => "",
            null => "; false positive, no defect was planted",
            { Checker: var checker } when !Alarms.Contains(checker) => $"; missed by {checker}",
            _ => $"; missed by the promise {string.Join(", ", MissedPromises)}",
        };
        return $"{said} in {seconds}{wanted}";
    }
}

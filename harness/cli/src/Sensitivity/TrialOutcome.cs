using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Sensitivity;

/// <summary>What a trial came to.</summary>
/// <param name="Trial">What was run.</param>
/// <param name="Verdict">The answer over all.</param>
/// <param name="Alarms">The checkers that proved something wrong.</param>
/// <param name="Lasted">From the start of the cluster to the verdict.</param>
internal sealed record TrialOutcome(Trial Trial, Verdict Verdict, ImmutableArray<string> Alarms, TimeSpan Lasted)
{
    /// <summary>A defect was found by the checker that must find it; a sound node was not blamed.</summary>
    public bool IsExpected => Trial.Defect is { } defect ? Alarms.Contains(defect.Checker) : Verdict != Verdict.Invalid;

    public override string ToString()
    {
        var seconds = string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{Lasted.TotalSeconds:0} s");
        var said = Alarms.IsEmpty ? VerdictName.Of(Verdict) : string.Join(", ", Alarms);
        var wanted = IsExpected
            ? ""
            : Trial.Defect is { } defect ? $"; missed by {defect.Checker}" : "; false positive, no defect was planted";
        return $"{said} in {seconds}{wanted}";
    }
}

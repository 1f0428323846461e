using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>What a trial came to.</summary>
/// <param name="Trial">What was run.</param>
/// <param name="Verdict">The answer over all.</param>
/// <param name="Alarms">The checkers that proved something wrong.</param>
/// <param name="Lasted">From the start of the cluster to the verdict.</param>
internal sealed record TrialOutcome(Trial Trial, Verdict Verdict, ImmutableArray<string> Alarms, TimeSpan Lasted)
{
    /// <summary>The promises that the defect breaks, but whose rows would not show it.</summary>
    public ImmutableArray<string> MissedPromises { get; init; } = [];

    /// <summary>A defect was found by its checker and broke its promises; a correct node was not blamed.</summary>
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

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>The results over all seeds for one defect, or for one scenario on a correct node.</summary>
/// <param name="Outcomes">At least one, all of the same row.</param>
/// <param name="Bar">The least share of runs that must go as expected.</param>
internal sealed record MatrixRow(ImmutableArray<TrialOutcome> Outcomes, double Bar)
{
    public Trial Trial => Outcomes[0].Trial;

    public int Expected => Outcomes.Count(outcome => outcome.IsExpected);

    public int Unknown => Outcomes.Count(outcome => outcome.Verdict == Verdict.Unknown);

    public bool Holds => Expected >= Bar * Outcomes.Length;

    /// <summary>The median run duration; the upper one for an even count.</summary>
    public TimeSpan Median => Outcomes.Select(outcome => outcome.Lasted).Order().ElementAt(Outcomes.Length / 2);

    /// <summary>The checkers that reported violations, with run counts, most frequent first.</summary>
    public IEnumerable<string> Alarms => Outcomes.SelectMany(outcome => outcome.Alarms)
        .CountBy(checker => checker, StringComparer.Ordinal).OrderByDescending(alarm => alarm.Value).Select(alarm => $"{alarm.Key} {alarm.Value}");
}

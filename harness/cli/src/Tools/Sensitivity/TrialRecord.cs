using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>One trial's entry in the <c>--results</c> file.</summary>
/// <param name="Alarms">The checkers that found a violation.</param>
/// <param name="Seconds">From the start of the cluster to the verdict.</param>
/// <param name="Build">The suite's version and commit.</param>
internal sealed record TrialRecord(string Row, ulong Seed, string Verdict, ImmutableArray<string> Alarms, double Seconds, string Build)
{
    /// <inheritdoc cref="TrialOutcome.MissedPromises"/>
    public ImmutableArray<string> MissedPromises { get; init => field = value.IsDefault ? [] : value; } = [];

    public static TrialRecord Of(TrialOutcome outcome, string build) =>
        new(
            outcome.Trial.Row, outcome.Trial.Seed, VerdictName.Of(outcome.Verdict), outcome.Alarms,
            Math.Round(outcome.Lasted.TotalSeconds, 1), build)
        {
            MissedPromises = outcome.MissedPromises,
        };

    /// <summary>
    /// Rebuilds the saved outcome, so that it can be checked against the trial's current expectations.
    /// </summary>
    public TrialOutcome OutcomeOf(Trial trial) =>
        new(trial, VerdictName.Parse(Verdict), Alarms, TimeSpan.FromSeconds(Seconds))
        {
            MissedPromises = MissedPromises,
        };
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>What is kept of a trial in the file of <c>--results</c>.</summary>
/// <param name="Row">Its row in the matrix.</param>
/// <param name="Seed">What chance came from.</param>
/// <param name="Verdict">The answer over all, as files spell it.</param>
/// <param name="Alarms">The checkers that proved something wrong.</param>
/// <param name="Seconds">From the start of the cluster to the verdict.</param>
/// <param name="Build">Version and commit that it was made with.</param>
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

    /// <summary>The outcome that it tells of, judged by what must be found now.</summary>
    public TrialOutcome OutcomeOf(Trial trial) =>
        new(trial, VerdictName.Parse(Verdict), Alarms, TimeSpan.FromSeconds(Seconds))
        {
            MissedPromises = MissedPromises,
        };
}

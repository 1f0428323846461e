using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Comparisons;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>A cause that a series of runs looks for.</summary>
/// <param name="Name">Its signature, or what the user called it.</param>
/// <param name="Matches">Recognizes it.</param>
/// <param name="Trigger">What a run must have reached for its absence to count.</param>
internal sealed record SoughtCause(string Name, Func<Symptom, bool> Matches, ImmutableArray<string> Trigger)
{
    public static SoughtCause Any { get; } = new("any cause", symptom => !symptom.IsAccepted, [Milestones.WholePlan]);

    /// <summary>A consequence has no signature, so any violation of its kind is the same.</summary>
    public static SoughtCause Of(Symptom seen) => new(
        seen.IsConsequence ? $"{seen.Signature} (as a consequence)" : seen.Signature,
        other => seen.IsConsequence ? !other.IsAccepted && other.IsCalled(seen.Signature)
            : seen.Known is not null ? seen.Known == other.Known
            : seen.Identity.IsReproducedBy(other.Identity),
        seen.Trigger);

    public bool IsShownBy(RunSample run) => run.Symptoms.Any(Matches);

    /// <summary>Whether a run shows it, or could have.</summary>
    public bool Counts(RunSample run) => IsShownBy(run) || !FindMissing(run).Any();

    /// <summary>
    /// What a run would have needed to show it. Under another cause it would have lost its signature.
    /// </summary>
    public IEnumerable<string> FindMissing(RunSample run) =>
        Trigger.Except(run.Reached, StringComparer.Ordinal).Concat(
            from symptom in run.Symptoms
            where symptom is { IsConsequence: true, IsAccepted: false }
            where Name.StartsWith($"{symptom.Signature}: ", StringComparison.Ordinal)
            select $"its end without another cause of {symptom.Signature}");

    /// <summary>The number of its findings in each run that shows it, in ascending order.</summary>
    public int[] MeasureDamage(IEnumerable<RunSample> runs) =>
        [.. runs.Where(IsShownBy).Select(run => run.Symptoms.Where(Matches).Max(symptom => symptom.Findings)).Order()];

    public Tally Count(IReadOnlyCollection<RunSample> runs)
    {
        var damage = MeasureDamage(runs);
        return new Tally(damage.Length, runs.Count(Counts), damage.ElementAtOrDefault(damage.Length / 2));
    }
}

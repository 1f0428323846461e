using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>A failure cause that repeated runs try to reproduce.</summary>
/// <param name="Name">Its signature, or what the user called it.</param>
/// <param name="Trigger">The milestones that a run must reach for the cause's absence to count.</param>
internal sealed record SoughtCause(string Name, Func<Symptom, bool> Matches, ImmutableArray<string> Trigger)
{
    public static SoughtCause Any { get; } = new("any cause", symptom => !symptom.IsAccepted, [Milestones.WholePlan]);

    /// <summary>
    /// Creates a failure to reproduce from an observed symptom. If the symptom resulted from another failure, any
    /// violation of its kind matches, except accepted known issues.
    /// </summary>
    public static SoughtCause Of(Symptom seen) => new(
        seen.IsConsequence ? NameConsequence(seen.Signature) : seen.Signature,
        other => seen.IsConsequence ? !other.IsAccepted && other.IsCalled(seen.Signature)
            : seen.Known is not null ? seen.Known == other.Known
            : seen.Identity.IsReproducedBy(other.Identity),
        seen.Trigger);

    public static string NameConsequence(string mechanism) => $"{mechanism} (as a consequence)";

    public bool IsShownBy(RunSample run) => run.Symptoms.Any(Matches);

    /// <summary>Checks whether a run showed the cause together with exposed data or a lost write.</summary>
    public bool IsGraveIn(RunSample run) => run.Symptoms.Any(symptom => symptom.IsGrave && Matches(symptom));

    /// <summary>Checks whether a run showed the cause or met the conditions to show it.</summary>
    public bool Counts(RunSample run) => IsShownBy(run) || !FindMissing(run).Any();

    /// <summary>
    /// Lists the unmet conditions for a run to show the cause: unreached milestones, or another cause that would mask
    /// its signature.
    /// </summary>
    public IEnumerable<string> FindMissing(RunSample run) =>
        Trigger.Except(run.Reached, StringComparer.Ordinal).Concat(
            from symptom in run.Symptoms
            where symptom is { IsConsequence: true, IsAccepted: false }
            where Name.StartsWith($"{symptom.Signature}: ", StringComparison.Ordinal)
            select $"its end without another cause of {symptom.Signature}");

    /// <summary>Returns the cause's finding count in each run that shows it, ascending.</summary>
    public int[] ListFindingCounts(IEnumerable<RunSample> runs) =>
        [.. runs.Where(IsShownBy).Select(run => run.Symptoms.Where(Matches).Max(symptom => symptom.Findings)).Order()];

    public Tally Count(IReadOnlyCollection<RunSample> runs)
    {
        var damage = ListFindingCounts(runs);
        return new Tally(damage.Length, runs.Count(Counts), damage.ElementAtOrDefault(damage.Length / 2));
    }
}

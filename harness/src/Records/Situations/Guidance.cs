using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Situations;

/// <summary>
/// Coverage-guided plan selection, which prefers plans with rarely tested situations, workloads and faults.
/// </summary>
/// <param name="reached">How many earlier runs reached each situation.</param>
internal sealed class Guidance(IReadOnlyDictionary<Situation, int> reached)
{
    /// <summary>
    /// The novelty score of a feature that this campaign has not used yet. For comparison, a newly covered situation
    /// scores 1.
    /// </summary>
    private const double FirstUse = 30;

    private readonly Dictionary<string, int> _uses = new(StringComparer.Ordinal);

    private readonly Dictionary<Situation, int> _counts = reached.SelectMany(known => Aspects(known.Key), (known, aspect) => (aspect, known.Value))
        .AggregateBy(item => item.aspect, 0, (sum, item) => sum + item.Value)
        .ToDictionary();

    /// <summary>For each workload, the number of command pairs that can occur consecutively on a key.</summary>
    public IReadOnlyDictionary<string, int> CommandPairs { get; init; } = ImmutableDictionary<string, int>.Empty;

    /// <summary>Picks the plan with the most novelty per second, and records its predicted coverage.</summary>
    /// <param name="candidates">At least one.</param>
    /// <param name="cost">How long the run of a plan takes.</param>
    public Plan Choose(IEnumerable<Plan> candidates, Func<Plan, TimeSpan> cost)
    {
        var best = candidates
            .Select(plan => (Plan: plan, Aspects: ExpectedSituations.Of(plan).SelectMany(Aspects).Distinct().ToList()))
            .MaxBy(candidate => (candidate.Aspects.Sum(Novelty) + PlanFeatures.Of(candidate.Plan).Sum(Novelty))
                / cost(candidate.Plan).TotalSeconds);
        foreach (var feature in PlanFeatures.Of(best.Plan))
            _uses[feature] = _uses.GetValueOrDefault(feature) + 1;
        foreach (var aspect in best.Aspects)
            _counts[aspect] = _counts.GetValueOrDefault(aspect) + 1;
        return best.Plan;
    }

    /// <summary>A situation itself, and the cells of the coverage matrix that it fills.</summary>
    private static IEnumerable<Situation> Aspects(Situation situation) => SituationMatrix.CellsOf(situation).Append(situation).Distinct();

    private double Novelty(Situation aspect) => Math.Pow(1 + _counts.GetValueOrDefault(aspect), -2);

    /// <summary>
    /// Scores a feature by how rarely it has been used. Workloads with many command pairs score higher, since one run
    /// tries only some.
    /// </summary>
    private double Novelty(string feature) => _uses.TryGetValue(feature, out var uses)
        ? Math.Sqrt(CommandPairs.GetValueOrDefault(feature, 1)) / Math.Pow(1 + uses, 1.5)
        : FirstUse;
}

using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Situations;

/// <summary>Prefers the plans that promise the most situations which have been reached seldom or never.</summary>
/// <param name="reached">How many earlier runs reached each situation.</param>
public sealed class Guidance(IReadOnlyDictionary<Situation, int> reached)
{
    private readonly Dictionary<Situation, int> _counts = reached.SelectMany(known => Aspects(known.Key), (known, aspect) => (aspect, known.Value))
        .AggregateBy(item => item.aspect, 0, (sum, item) => sum + item.Value)
        .ToDictionary();

    /// <summary>Picks one of some plans, and counts what it promises as reached.</summary>
    /// <param name="candidates">At least one.</param>
    /// <param name="cost">How long the run of a plan takes.</param>
    public Plan Choose(IEnumerable<Plan> candidates, Func<Plan, TimeSpan> cost)
    {
        var best = candidates
            .Select(plan => (Plan: plan, Aspects: ExpectedSituations.Of(plan).SelectMany(Aspects).Distinct().ToList()))
            .MaxBy(candidate => candidate.Aspects.Sum(Novelty) / cost(candidate.Plan).TotalSeconds);
        foreach (var aspect in best.Aspects)
            _counts[aspect] = _counts.GetValueOrDefault(aspect) + 1;
        return best.Plan;
    }

    /// <summary>A situation itself, and the cells of the coverage matrix that it fills.</summary>
    private static IEnumerable<Situation> Aspects(Situation situation) => SituationMatrix.CellsOf(situation).Append(situation).Distinct();

    private double Novelty(Situation aspect) => Math.Pow(1 + _counts.GetValueOrDefault(aspect), -2);
}

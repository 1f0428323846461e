using Elastickv.Jepsen.Mutants.Planting;
using Elastickv.Jepsen.Mutants.Trials;

namespace Elastickv.Jepsen.Mutants.Reports;

/// <summary>Scores and survivors of a run, as text.</summary>
/// <param name="outcomes">The outcome of every sampled mutant.</param>
/// <param name="reasons">The recorded reasons for survival, by mutant ID.</param>
internal sealed class Summary(IReadOnlyList<Part> parts, IReadOnlyDictionary<Mutant, Outcome> outcomes, IReadOnlyDictionary<string, Reason> reasons)
{
    public bool MeetsAllThresholds => parts.All(part => ScoreOf(part).Meets(part.Bar));

    /// <summary>Returns the scores as the lines of a Markdown table.</summary>
    public IEnumerable<string> Scores() =>
    [
        $"| part | mutants | tried | killed | score | required | {string.Join(" | ", Reason.Kinds)} | no reason yet |",
        "|---|---|---|---|---|---|---|---|---|---|",
        .. parts.Select(Row),
    ];

    /// <summary>Lists the surviving mutants by file, each with its recorded reason.</summary>
    /// <param name="explainedToo">Whether to include survivors that have a recorded reason.</param>
    public IEnumerable<string> Survivors(bool explainedToo) =>
        Surviving(outcomes.Keys).Where(mutant => explainedToo || !reasons.ContainsKey(mutant.Id))
            .OrderBy(mutant => mutant.File, StringComparer.Ordinal).ThenBy(mutant => (mutant.Line, mutant.Number))
            .GroupBy(mutant => mutant.File).SelectMany(file => file.Select(FormatSurvivor).Prepend(file.Key));

    /// <summary>
    /// Lists killed mutants that have a recorded reason to survive. Either the reason is outdated or the test failed
    /// for another cause.
    /// </summary>
    public IEnumerable<string> Contradictions() =>
        outcomes.Values.Where(outcome => outcome.IsNoticed && reasons.ContainsKey(outcome.Id)).Select(outcome => $"{outcome.Id} is listed as {reasons[outcome.Id].Kind}, but {outcome.By} kills it");

    private string FormatSurvivor(Mutant mutant) =>
        $"  {mutant.Id} :{mutant.Line}{(outcomes[mutant].Fate == Fate.NoCoverage ? " not reached" : "")}  {mutant.Change}{(reasons.TryGetValue(mutant.Id, out var reason) ? $"\n      {reason}" : "")}";

    private string Row(Part part)
    {
        var score = ScoreOf(part);
        var kinds = Surviving(part.Drawn).ToLookup(mutant => reasons.GetValueOrDefault(mutant.Id)?.Kind ?? "");
        return $"| {(part.Area.Length > 0 ? part.Area : "the whole checker")} | {score.Population} | {score.Tried} | "
            + $"{score.Noticed} | {score} | {part.Bar * 100:0} %{(score.Meets(part.Bar) ? "" : ", **missed**")} | "
            + $"{string.Join(" | ", Reason.Kinds.Append("").Select(kind => kinds[kind].Count()))} |";
    }

    private Score ScoreOf(Part part) => new(part.Drawn.Count(mutant => outcomes[mutant].IsNoticed), part.Drawn.Count, part.Population);

    private IEnumerable<Mutant> Surviving(IEnumerable<Mutant> mutants) => mutants.Where(mutant => !outcomes[mutant].IsNoticed);
}

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>
/// One step of a proof that no valid version order exists: the order of one write pair, and its justification.
/// </summary>
/// <param name="IsLikely">Whether the likely write comes first.</param>
/// <param name="Cycles">The cycles that rule out the alternative.</param>
internal sealed record ChoiceStep(int Pair, bool IsLikely, ChoiceStepKind Kind, IReadOnlyList<List<ChoiceEdge>> Cycles)
{
    /// <summary>
    /// The pair of writes that had no valid order after a wrong guess. Defaults to this proof step's own pair.
    /// </summary>
    public int Conflict { get; init; } = Pair;

    /// <summary>The previously ordered pairs that this step's cycles rely on.</summary>
    public IEnumerable<int> PairsUsed => Cycles.SelectMany(cycle => cycle).Select(edge => edge.Pair).Where(pair => pair != ChoiceEdge.Known && pair != Conflict).Distinct();
}

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>
/// The possible states of a store when replies leave effects ambiguous, sorted by the number of deviations needed.
/// Equality compares only the contents.
/// </summary>
internal sealed class Candidates<T>(IEnumerable<Candidate<T>> candidates) : IEquatable<Candidates<T>>
    where T : IEquatable<T>
{
    /// <summary>
    /// The most states kept that are reachable only through known deviations from the specification. A reply that needs
    /// a discarded state is still reported, under a generic name.
    /// </summary>
    private const int MaxDeviating = 64;

    public IReadOnlyList<Candidate<T>> All { get; } =
    [
        .. candidates.OrderBy(one => one.Needs.Length)
            .DistinctBy(one => one.Contents)
            .Where((one, at) => one.Needs.IsEmpty || at < MaxDeviating),
    ];

    public bool IsEmpty => All.Count == 0;

    public T Likeliest => All[0].Contents;

    /// <summary>Applies a step to every state and returns the possible successors.</summary>
    /// <param name="operation">The index of its operation.</param>
    /// <param name="isAnswered">Whether there is a reply to match.</param>
    /// <param name="admits">Which deviations may be used.</param>
    public Candidates<T> After(ISpecifiedStep<T> step, long operation, bool isAnswered, Func<Deviation, bool> admits) =>
        new(All.SelectMany(
            before => step.Run(before.Contents, isAnswered, admits),
            (before, after) => new Candidate<T>(
                after.Contents, before.Needs.AddRange(after.Deviations.Select(one => (one, operation))))));

    public Candidates<T> Change(Func<T, T> change) =>
        new(All.Select(one => one with { Contents = change(one.Contents) }));

    public bool Equals(Candidates<T>? other) => other is not null
        && All.Count == other.All.Count
        && All.All(one => other.All.Any(theirs => theirs.Contents.Equals(one.Contents)));

    public override bool Equals(object? obj) => Equals(obj as Candidates<T>);

    public override int GetHashCode() => All.Aggregate(0, (hash, one) => hash ^ one.Contents.GetHashCode());

    public override string ToString() => string.Join(" or ", All.Select(one => one.Contents));
}

using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>An atomic group of steps on data that several processes use.</summary>
/// <param name="Call">
/// The call as passed to the search, keyed by its group. Calls with equal values are interchangeable.
/// </param>
internal sealed record SharedCall<T>(Call Call, IReadOnlyList<ISpecifiedStep<T>> Steps)
{
    /// <summary>Splits a read that need not use one snapshot into per-item reads. Null for other calls.</summary>
    public Func<IEnumerable<SharedCall<T>>>? Split { get; init; }
}

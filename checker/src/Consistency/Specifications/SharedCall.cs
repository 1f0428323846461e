using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>Steps that take effect at one moment, on data that several processes use.</summary>
/// <param name="Call">
/// As the search and its explanations see it, with its group as key. Calls with equal values are interchangeable.
/// </param>
/// <param name="Steps">The steps.</param>
internal sealed record SharedCall<T>(Call Call, IReadOnlyList<ISpecifiedStep<T>> Steps)
{
    /// <summary>For a read that the service need not take from one snapshot: the reads that it consists of.</summary>
    public Func<IEnumerable<SharedCall<T>>>? Split { get; init; }
}

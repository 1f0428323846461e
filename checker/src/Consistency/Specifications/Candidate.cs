using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>Contents that a store may have.</summary>
/// <param name="Contents">The data.</param>
/// <param name="Needs">The deviations that lead to it and are not yet reported, each with its operation.</param>
internal sealed record Candidate<T>(T Contents, ImmutableArray<(Deviation Deviation, long Operation)> Needs);

using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>
/// One possible state of the store, with the departures from the specification that are needed to reach it.
/// </summary>
/// <param name="Needs">The deviations that lead to it and are not yet reported, each with its operation.</param>
internal sealed record Candidate<T>(T Contents, ImmutableArray<(Deviation Deviation, long Operation)> Needs);

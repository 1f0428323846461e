using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A listed bug that a run shows although it had to be absent.</summary>
/// <param name="Id">The id of its entry.</param>
/// <param name="Title">The statement for a headline, such as "U-71 is back".</param>
/// <param name="Source">The places to look at.</param>
internal sealed record UnfixedBug(string Id, string Title, ImmutableArray<string> Source);

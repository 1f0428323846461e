using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A known bug that appeared in a run although it should have been fixed.</summary>
/// <param name="Title">The statement for a headline, such as "KV-7 is back".</param>
/// <param name="Source">The source locations to inspect.</param>
internal sealed record UnfixedBug(string Id, string Title, ImmutableArray<string> Source);

using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>The key schema and projection of a table's primary key or of a global secondary index.</summary>
/// <param name="Keys">The partition key, and the sort key if there is one.</param>
/// <param name="Projected">The projected non-key attributes; null for all.</param>
internal sealed record DynamoIndex(ImmutableArray<string> Keys, IReadOnlyList<string>? Projected = null);

using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>An order in which a table can be read: that of its own key, or a global secondary index.</summary>
/// <param name="Keys">The partition key, and the sort key if there is one.</param>
/// <param name="Projected">The attributes that it has besides all keys; null for all.</param>
internal sealed record DynamoIndex(ImmutableArray<string> Keys, IReadOnlyList<string>? Projected = null);

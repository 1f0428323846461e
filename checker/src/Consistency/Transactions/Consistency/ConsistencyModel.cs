using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

/// <summary>A consistency model, defined by the models that it implies and the anomalies that it forbids.</summary>
/// <param name="Implies">The directly implied weaker models.</param>
/// <param name="Forbids">The anomalies forbidden in addition to those of the implied models.</param>
internal sealed record ConsistencyModel(string Name, ImmutableArray<string> Aliases, ImmutableArray<string> Implies, ImmutableArray<string> Forbids);

using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>The part of a sorted set operation that concerns one member.</summary>
/// <param name="Function">The operation on the member's score.</param>
/// <param name="Score">The score written; nil for a removal, read or increment.</param>
internal readonly record struct MemberCall(string Member, string Function, OperationValue Score);

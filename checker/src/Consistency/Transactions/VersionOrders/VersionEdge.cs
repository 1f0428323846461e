using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

/// <summary>An edge in a register's version order.</summary>
/// <param name="From">The write of the earlier version, or <see cref="RegisterSources.Initial"/>.</param>
/// <param name="To">The write of the later one, or <see cref="RegisterSources.Initial"/> in a history that contradicts itself.</param>
/// <param name="Level">The order that the edge relies on.</param>
/// <param name="IsAssumed">Whether it holds only because otherwise a read would have missed a write.</param>
internal readonly record struct VersionEdge(int From, int To, OrderLevel Level, bool IsAssumed);

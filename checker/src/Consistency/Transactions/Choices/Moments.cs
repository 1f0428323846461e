using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>
/// Numbers the graph nodes of each transaction: its read point, its commit point and an auxiliary begin point for
/// real-time order. A history satisfies a model if and only if its dependencies order these points acyclically (Cerone
/// and Gotsman 2018).
/// </summary>
/// <param name="count">The number of transactions.</param>
/// <param name="infersMissed">
/// Whether inferred dependencies count as anti-dependencies, as for lists, rather than as version order.
/// </param>
internal sealed class Moments(int count, CommitRule rule, bool infersMissed)
{
    public int Count => count;

    public int NodeCount => Begin(count);

    public int Read(int transaction) => transaction;

    public int Commit(int transaction) => rule == CommitRule.Serial ? transaction : count + transaction;

    /// <summary>Returns the auxiliary node that precedes this transaction and all those invoked later.</summary>
    public int Begin(int transaction) => (rule == CommitRule.Serial ? count : 2 * count) + transaction;

    /// <summary>Maps a dependency between transactions to an edge between their read or commit points.</summary>
    public (int From, int To) Of(int earlier, int later, DependencyKind kind) => kind switch
    {
        DependencyKind.ReadWrite => (Read(earlier), Commit(later)),
        DependencyKind.Inferred when infersMissed && rule == CommitRule.Prefix => (Read(earlier), Commit(later)),
        DependencyKind.Inferred or DependencyKind.WriteWrite when rule == CommitRule.Prefix => (Commit(earlier), Commit(later)),
        _ => (Commit(earlier), Read(later)),
    };
}

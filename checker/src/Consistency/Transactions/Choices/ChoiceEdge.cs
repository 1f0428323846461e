using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>A dependency between two transactions that is either known or implied by a chosen write order.</summary>
/// <param name="Pair">The write pair whose order implies the edge, or -1 for a known edge.</param>
internal readonly record struct ChoiceEdge(int From, int To, Dependency Dependency, int Pair)
{
    public const int Known = -1;
}

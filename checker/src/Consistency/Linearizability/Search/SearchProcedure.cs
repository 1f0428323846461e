using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// Checks a partition by backtracking search. It works for every model but can take exponential time, and returns
/// <c>unknown</c> at a limit.
/// </summary>
internal sealed class SearchProcedure<TState>(IModel<TState> model) : IProcedure
    where TState : notnull, IEquatable<TState>
{
    public const string Name = "search";

    public PartitionOutcome? Decide(Partition partition, SearchBudget budget)
    {
        using var search = Begin(partition, budget);
        return search.Continue(budget);
    }

    /// <summary>Begins a search that can be interrupted.</summary>
    public PartitionSearch<TState> Begin(Partition partition, SearchBudget memory) => new(partition, model, memory);

    /// <summary>Searches for a linearization. Returns null if there is none or the budget runs out.</summary>
    public PlacedOrder? FindOrder(Partition partition, SearchBudget budget)
    {
        using var search = Begin(partition, budget);
        return search.FindOrder(budget);
    }
}

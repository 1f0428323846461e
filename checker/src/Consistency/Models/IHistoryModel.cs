using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>A question that can be asked of a recorded history by name: what the store claims to be. Stateless; each check has its own <see cref="IHistoryCheck"/>.</summary>
public interface IHistoryModel
{
    /// <summary>As users spell it: <c>cas-register</c>, <c>list-append</c>, …</summary>
    string Name { get; }

    /// <summary>The operations it knows and what it asks of them, in one line.</summary>
    string Summary { get; }

    /// <summary>The consistency models it can be held to, the usual one first; empty where there is no choice.</summary>
    IReadOnlyList<string> Consistencies { get; }

    /// <summary>Whether it has registers that may begin as something else than missing.</summary>
    bool HasInitial => false;

    /// <summary>Whether a value can be the initial one, where the model <see cref="HasInitial"/>.</summary>
    bool AcceptsInitial(OperationValue initial) => true;

    /// <summary>Whether it judges transactions.</summary>
    bool HasTransactions => false;

    /// <summary>Begins a check.</summary>
    IHistoryCheck Begin(CheckRequest request);
}

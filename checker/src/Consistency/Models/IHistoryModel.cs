using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// A named specification that a recorded history can be checked against. It is stateless; each check gets its own
/// <see cref="IHistoryCheck"/>.
/// </summary>
public interface IHistoryModel
{
    /// <summary>The name by which users select the model, such as <c>cas-register</c> or <c>list-append</c>.</summary>
    string Name { get; }

    /// <summary>A one-line description of the supported operations and the checked property.</summary>
    string Summary { get; }

    /// <summary>The supported consistency models, default first; empty if there is no choice.</summary>
    IReadOnlyList<string> Consistencies { get; }

    /// <summary>Whether the model supports a configurable initial value.</summary>
    bool HasInitial => false;

    /// <summary>
    /// Checks whether a value is a legal initial value. Applies only if <see cref="HasInitial"/> is true.
    /// </summary>
    bool AcceptsInitial(OperationValue initial) => true;

    /// <summary>Whether the model checks transactional isolation, so that the transaction options apply.</summary>
    bool HasTransactions => false;

    IHistoryCheck Begin(CheckRequest request);
}

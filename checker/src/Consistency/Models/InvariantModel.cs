using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>A history model that checks an invariant instead of searching for an order.</summary>
internal sealed class InvariantModel(string name, string summary, Func<CheckRequest, IInvariant> create, params IReadOnlyList<string> consistencies) : IHistoryModel
{
    public string Name => name;

    public string Summary => summary;

    public IReadOnlyList<string> Consistencies => consistencies;

    /// <summary>The ordering information (real time, process order) that the history must provide.</summary>
    public HistoryNeeds Needs { get; init; } = HistoryNeeds.OnlyTime;

    /// <summary>
    /// The kinds of violation that do not depend on the rest of the history, so their counterexamples can be minimized.
    /// </summary>
    public IReadOnlyCollection<string> MinimizableKinds { get; init; } = [];

    public bool HasInitial { get; init; }

    public bool AcceptsInitial(OperationValue initial) => initial.IsNumber;

    /// <summary>Whether to reject a history in which no operation has a value.</summary>
    public bool NeedsValues { get; init; } = true;

    public IHistoryCheck Begin(CheckRequest request) =>
        new InvariantCheck(name, () => create(request), Needs, request, MinimizableKinds) { NeedsValues = NeedsValues };
}

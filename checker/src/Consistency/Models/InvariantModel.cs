using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Asks whether something held all the time.</summary>
internal sealed class InvariantModel(string name, string summary, Func<CheckRequest, IInvariant> create, params IReadOnlyList<string> consistencies) : IHistoryModel
{
    public string Name => name;

    public string Summary => summary;

    public IReadOnlyList<string> Consistencies => consistencies;

    /// <summary>What a history must tell.</summary>
    public HistoryNeeds Needs { get; init; } = HistoryNeeds.OnlyTime;

    /// <summary>The violations that some calls show whatever else happened, of which not all that are named may be needed.</summary>
    public IReadOnlyCollection<string> Lasting { get; init; } = [];

    public bool HasInitial { get; init; }

    public bool AcceptsInitial(OperationValue initial) => initial.IsNumber;

    /// <summary>Whether a history without any value cannot be judged.</summary>
    public bool NeedsValues { get; init; } = true;

    public IHistoryCheck Begin(CheckRequest request) =>
        new InvariantCheck(name, () => create(request), Needs, request, Lasting) { NeedsValues = NeedsValues };
}

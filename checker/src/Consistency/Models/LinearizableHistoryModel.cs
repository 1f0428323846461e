using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// A history model that checks each key for linearizability, which for single objects equals strict serializability.
/// </summary>
internal sealed class LinearizableHistoryModel(string name, string summary, Func<CheckRequest, LinearizableModel> create) : IHistoryModel
{
    public string Name => name;

    public string Summary => summary;

    public bool HasInitial { get; init; }

    /// <summary>Whether the state is a whole number.</summary>
    public bool IsNumeric { get; init; }

    /// <summary>Alternative operation names, each with its canonical name.</summary>
    public IReadOnlyList<(string Alias, string Name)> Aliases { get; init; } = [];

    public bool AcceptsInitial(OperationValue initial) => !IsNumeric || initial.IsNumber;

    public IReadOnlyList<string> Consistencies { get; } = ["linearizable", "strict-serializable"];

    public IHistoryCheck Begin(CheckRequest request) => new LinearizableHistoryCheck(create(request), request, Aliases);
}

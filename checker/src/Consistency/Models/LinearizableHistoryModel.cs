using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Asks whether each key of a history is linearizable; for single objects strict serializability is the same.</summary>
internal sealed class LinearizableHistoryModel(string name, string summary, Func<CheckRequest, LinearizableModel> create) : IHistoryModel
{
    public string Name => name;

    public string Summary => summary;

    public bool HasInitial { get; init; }

    /// <summary>Whether the state is a whole number.</summary>
    public bool IsNumeric { get; init; }

    /// <summary>Other names of its operations, each with the name that it stands for.</summary>
    public IReadOnlyList<(string Alias, string Name)> Aliases { get; init; } = [];

    public bool AcceptsInitial(OperationValue initial) => !IsNumeric || initial.IsNumber;

    public IReadOnlyList<string> Consistencies { get; } = ["linearizable", "strict-serializable"];

    public IHistoryCheck Begin(CheckRequest request) => new LinearizableHistoryCheck(create(request), request, Aliases);
}

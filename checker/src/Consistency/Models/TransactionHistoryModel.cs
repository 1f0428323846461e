using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Exposes a list-append or read-write register transaction model as a named history model.</summary>
internal sealed class TransactionHistoryModel(TransactionModel model, string summary) : IHistoryModel
{
    public string Name { get; init; } = model.Name();

    public string DefaultConsistency { get; init; } = TransactionChecker.UsualConsistency;

    public string Summary => summary;

    public IReadOnlyList<string> Consistencies => [DefaultConsistency, .. ConsistencyModels.AllNames.Where(name => name != DefaultConsistency)];

    public bool HasTransactions => true;

    public bool HasInitial => model == TransactionModel.RwRegister;

    public IHistoryCheck Begin(CheckRequest request) => new TransactionHistoryCheck(model, request with { Consistency = request.Consistency ?? DefaultConsistency });
}

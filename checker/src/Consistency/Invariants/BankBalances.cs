using Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Asks of a bank that says which transfers it was told, besides what <see cref="Bank"/> asks, whether every balance lies between what was certainly and what was possibly
/// moved before. So a transfer that is lost, done twice, or seen too late shows although no money is missing. All accounts begin alike.
/// </summary>
internal sealed class BankBalances : IInvariant
{
    private readonly Dictionary<string, CounterBounds> _accounts = new(StringComparer.Ordinal);

    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        new Bank().Judge(table, observations, cancellationToken);
        foreach (var call in table)
        {
            if (call.Function is FunctionName.Transfer && call.Outcome != OperationType.Fail && !TryMove(call))
                observations.Doubt("not-in-model", $"a bank has no transfer like {CallText.Of(call)}.");
        }

        if (OpeningBalance(table) is not { } opening)
            return;
        foreach (var call in table)
        {
            if (call is { IsOk: true, IsRead: true })
                Judge(call, opening, observations);
        }
    }

    /// <summary>Transfers change no total, so any sound read tells what each account began with.</summary>
    private static long? OpeningBalance(CallTable table) => table
        .Select((call, i) => call is { IsOk: true, IsRead: true } ? BankStatement.TryRead(i, call.Value) : null)
        .OfType<BankStatement>()
        .GroupBy(statement => statement.Total / table[statement.Call].Value.Count)
        .MaxBy(group => group.Count())?.Key;

    private bool TryMove(in Call transfer)
    {
        if (transfer.Value.Count < 3 || transfer.Value[2].Integer is not { } amount)
            return false;
        Account(transfer.Value[0]).Add(transfer with { Function = FunctionName.Add, Value = OperationValue.Of(-amount) });
        Account(transfer.Value[1]).Add(transfer with { Function = FunctionName.Add, Value = OperationValue.Of(amount) });
        return true;
    }

    private void Judge(in Call read, long opening, Observations observations)
    {
        for (var i = 0; i < read.Value.Count; i++)
        {
            if (read.Value[i].Count != 2 || read.Value[i][1].Integer is not { } balance)
                continue;
            var (least, most) = Account(read.Value[i][0]).Of(read);
            if (balance < opening + least || balance > opening + most)
                observations.Violation("wrong-balance", $"{CallText.Of(read)} shows {balance} on {read.Value[i][0]}, where there can only have been from {opening + least} to {opening + most}.", read);
        }
    }

    private CounterBounds Account(OperationValue name)
    {
        if (!_accounts.TryGetValue(name.ToString(), out var account))
            _accounts.Add(name.ToString(), account = new CounterBounds());
        return account;
    }
}

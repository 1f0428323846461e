using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Checks that transfers conserve money: every read must show the same accounts, the same total and no negative
/// balance. The most common accounts and total count as correct.
/// </summary>
internal sealed class Bank : IInvariant
{
    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var statements = new List<BankStatement>();
        for (var i = 0; i < table.Count; i++)
        {
            var call = table[i];
            if (!call.IsRead && call.Function is not FunctionName.Transfer)
                observations.NotInModel(call, $"the bank model does not support the operation {CallText.Of(call)}.");
            if (!call.IsOk || !call.IsRead)
                continue;
            if (BankStatement.TryRead(i, call.Value) is { } statement)
                statements.Add(statement);
            else
                observations.Violation(HistoryKinds.NoBalance,
                    $"{CallText.Of(call)} does not return an integer balance for every account.", call);
        }

        observations.Reads += statements.Count;
        if (statements.Count == 0)
            return;
        var total = MostFrequent(statements.Select(statement => statement.Total));
        var accounts = MostFrequent(statements.Select(statement => statement.Accounts));
        observations.Count("total", total);
        var usual = statements.Find(statement => statement.Total == total && string.Equals(statement.Accounts, accounts, StringComparison.Ordinal)) ?? statements[0];
        foreach (var statement in statements)
            Check(statement, table[statement.Call], usual, table[usual.Call], observations);
    }

    private static void Check(BankStatement statement, in Call call, BankStatement usual, in Call usualCall, Observations observations)
    {
        if (!string.Equals(statement.Accounts, usual.Accounts, StringComparison.Ordinal))
            observations.Violation(HistoryKinds.WrongAccounts,
                $"wrong accounts: {CallText.Of(call)} returned the accounts {statement.Accounts} instead of "
                    + $"{usual.Accounts}.",
                usualCall, call);
        else if (statement.Total != usual.Total)
            observations.Violation(HistoryKinds.WrongTotal,
                $"wrong total: {CallText.Of(call)} returned a total of {statement.Total} instead of {usual.Total}.",
                usualCall, call);
        else if (statement.Least < 0)
            observations.Violation(HistoryKinds.NegativeBalance,
                $"negative balance: {CallText.Of(call)} returned a balance of {statement.Least}.", call);
    }

    private static T MostFrequent<T>(IEnumerable<T> values) => values.GroupBy(value => value).MaxBy(group => group.Count())!.Key;
}

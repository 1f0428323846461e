using Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Runs the <see cref="Bank"/> check, and also checks each balance against the bounds set by definite and possible
/// transfers. This detects lost, duplicated or late transfers that leave the total unchanged.
/// </summary>
/// <param name="opening">
/// The opening balance of every account. If it is null, each account needs some opening balance that fits all reads.
/// </param>
internal sealed class BankBalances(long? opening = null) : IInvariant
{
    private readonly Dictionary<string, Account> _accounts = new(StringComparer.Ordinal);

    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        new Bank().Judge(table, observations, cancellationToken);
        foreach (var call in table)
        {
            if (call.Function is FunctionName.Transfer && call.Outcome != OperationType.Fail && !TryMove(call))
                observations.NotInModel(call, $"the bank model does not support the transfer {CallText.Of(call)}.");
        }

        foreach (var read in Reads(table))
            Check(read, table, observations);
    }

    /// <summary>
    /// Returns the successful reads to check. If opening balances must be inferred, skips reads with a wrong total,
    /// which are already reported.
    /// </summary>
    private IEnumerable<int> Reads(CallTable table)
    {
        var reads = Enumerable.Range(0, table.Count)
            .Where(i => table.Rows[i] is { IsOk: true, Function: FunctionCode.Read });
        return opening is not null
            ? reads
            : reads.GroupBy(i => TotalOf(table.Rows[i].Value)).MaxBy(group => group.Count())?.AsEnumerable() ?? [];
    }

    private static long TotalOf(OperationValue balances)
    {
        var total = 0L;
        for (var i = 0; i < balances.Count; i++)
            total = unchecked(total + (balances[i].Count == 2 ? balances[i][1].Integer ?? 0 : 0));
        return total;
    }

    private bool TryMove(in Call call)
    {
        if (BankTransfer.TryRead(call.Value) is not { } transfer)
            return false;
        AccountOf(transfer.From).Moved.Add(call with { Function = FunctionName.Add, Value = -transfer.Amount });
        AccountOf(transfer.To).Moved.Add(call with { Function = FunctionName.Add, Value = transfer.Amount });
        return true;
    }

    private void Check(int number, CallTable table, Observations observations)
    {
        var read = table[number];
        for (var i = 0; i < read.Value.Count; i++)
        {
            if (read.Value[i].Count != 2 || read.Value[i][1].Integer is not { } balance)
                continue;
            var account = AccountOf(read.Value[i][0]);
            var (least, most) = account.Moved.Of(read);
            if (account.TryNarrow(balance - most, balance - least, number))
                continue;
            var message =
                $"{CallText.Of(read)} returned a balance of {balance} for account "
                    + $"{CallText.OfValue(read.Value[i][0])}, but the transfers only allow "
                    + $"{account.Least.Opening + least} to {account.Most.Opening + most}";
            var witness = balance - least < account.Least.Opening ? account.Least.Read : account.Most.Read;
            if (witness < 0)
                observations.Violation(HistoryKinds.WrongBalance, $"{message}.", read);
            else
                observations.Violation(HistoryKinds.WrongBalance, $"{message}, given #{table[witness].Index}.", table[witness], read);
        }
    }

    private Account AccountOf(OperationValue name)
    {
        if (!_accounts.TryGetValue(name.ToString(), out var account))
            _accounts.Add(name.ToString(), account = new Account(opening));
        return account;
    }

    /// <summary>An account's transfers, and the bounds on its opening balance with the reads that set them.</summary>
    private sealed class Account(long? opening)
    {
        public CounterBounds Moved { get; } = new();

        public (long Opening, int Read) Least { get; private set; } = (opening ?? long.MinValue, -1);

        public (long Opening, int Read) Most { get; private set; } = (opening ?? long.MaxValue, -1);

        /// <summary>
        /// Narrows the bounds on the opening balance. Returns false if this read contradicts the current bounds.
        /// </summary>
        public bool TryNarrow(long least, long most, int read)
        {
            if (most < Least.Opening || least > Most.Opening)
                return false;
            Least = least > Least.Opening ? (least, read) : Least;
            Most = most < Most.Opening ? (most, read) : Most;
            return true;
        }
    }
}

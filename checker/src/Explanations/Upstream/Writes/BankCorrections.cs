using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>
/// Corrects a bank history for money that a known bug created or destroyed, by adding transfers to or from extra
/// accounts. Balances then pass only if they are off by exactly the proven amounts.
/// </summary>
internal sealed class BankCorrections(LoggedWrites log, List<Attempt> attempts)
{
    /// <summary>The most balance errors concurrent with one read for which all combinations are tried.</summary>
    private const int MaxConcurrent = 8;

    private readonly List<(long Amount, HistorySpan Span)> _errors = [];
    private readonly List<(List<RowVersion> Accounts, HistorySpan Span)> _late = [];
    private string? _bank;
    private long? _opening;

    /// <summary>The opening balance, derived from the first stored balance minus its transfer.</summary>
    private long Opening => _opening ??= log.Replay.Requests.SelectMany(request => request.Written)
        .Where(version => version.Previous is null)
        .Select(version => RowValues.NumberIn(version.Row) - AmountOf(version.Row))
        .FirstOrDefault(balance => balance is not null) ?? 0;

    /// <summary>The transfer that wrote this balance; null if the row is no account.</summary>
    public Attempt? TransferOf(Mutation row) => log.CanariesIn(row) is [var canary]
        && log.WriterOf(canary) is { Invocation: { Function: FunctionName.Transfer, Value.Count: >= 3 } } transfer
            ? transfer
            : null;

    /// <summary>
    /// Returns the signed amount that the row's transfer adds to its account, or null for other rows.
    /// </summary>
    public long? AmountOf(Mutation row) => TransferOf(row)?.Invocation.Value is { } transfer
        ? transfer[2].Integer * (transfer[0].Text == RowName.Of(row).Name ? -1 : 1)
        : null;

    public long? BalanceBefore(RowVersion version) =>
        version.Previous is { } previous ? RowValues.NumberIn(previous.Row) : Opening;

    /// <summary>
    /// Adds a compensating transfer for an amount that an account wrongly gained or lost through a request.
    /// </summary>
    public void AddCompensation(Corrections corrections, Mutation row, long amount, LoggedRequest request)
    {
        var transfer = TransferOf(row)!;
        var span = HistorySpan.Of(transfer);
        if (!transfer.IsOk)
            span = span with { Before = Math.Max(span.Before, log.SpanOf(request).Before) };
        var (extra, account) = (ExtraAccount(_errors.Count), OperationValue.Of(RowName.Of(row).Name));
        var value = amount > 0 ? OperationValue.Of(extra, account, amount) : OperationValue.Of(account, extra, -amount);
        corrections.Add(transfer, value, span);
        _errors.Add((amount, span));
        _bank = transfer.Invocation.Key;
    }

    /// <summary>
    /// Records a transfer that committed below a snapshot already in use, so that a concurrent read may see half of it.
    /// </summary>
    public void NoteLate(LoggedRequest request)
    {
        if (request.Written.FindAll(version => TransferOf(version.Row) is not null) is not [var first, _] accounts)
            return;
        _late.Add((accounts, log.SpanOf(request)));
        _bank = TransferOf(first.Row)!.Invocation.Key;
    }

    public void UpdateReads(Corrections corrections)
    {
        foreach (var read in attempts.Where(one => _bank is not null && one.IsOk && one.Invocation.Key == _bank))
        {
            if (read.Completion is not { Function: FunctionName.Read, Value.Items: { } items }
                || items.Any(pair => pair.Count != 2 || !pair[1].IsNumber))
                continue;
            OperationValue[] recorded = [.. items];
            var fit = WithWholeTransfer(read, recorded).Prepend(recorded)
                .SelectMany(_ => ErrorsSeenBy(read), (balances, errors) => (Balances: balances, Errors: errors))
                .FirstOrDefault(
                    one => one.Balances.Sum(pair => (decimal?)pair[1].Integer - Opening) == one.Errors.Sum(),
                    (Balances: recorded, Errors: ErrorsSeenBy(read).First()));
            var value = OperationValue.Of(
                [.. fit.Balances,
                    .. fit.Errors.Select((amount, at) => OperationValue.Of(ExtraAccount(at), Opening - amount))]);
            if (fit.Balances != recorded)
                corrections.SetResult(read, value);
            else if (value != corrections.ResultOf(read).Value)
                corrections.History.Replace(corrections.ResultOf(read) with { Value = value });
        }
    }

    private static OperationValue ExtraAccount(int number) => OperationValue.Of($"excused-{number + 1}");

    /// <summary>
    /// Lists the combinations of bug-induced balance errors that a read may have seen, likeliest first. Combinations
    /// that imply a stale read come last, and the checker still reports that stale read.
    /// </summary>
    private IEnumerable<long[]> ErrorsSeenBy(Attempt read)
    {
        var concurrent = _errors.Index().Where(error => error.Item.Span.Overlaps(read)).Take(MaxConcurrent).ToList();
        for (var subset = 0; subset < 1 << concurrent.Count; subset++)
        {
            var amounts = Until(read.Invocation.Index);
            foreach (var (bit, (at, error)) in concurrent.Index())
                amounts[at] = ((subset >> bit) & 1) * error.Amount;
            yield return amounts;
        }

        foreach (var end in _errors.Select(error => error.Span.Before).Where(end => end <= read.Invocation.Index)
            .OrderDescending())
            yield return Until(end - 1);

        long[] Until(long index) => [.. _errors.Select(error => error.Span.Before <= index ? error.Amount : 0)];
    }

    /// <summary>
    /// Yields corrected balances for a read that saw half of a transfer, because the transfer committed below a
    /// snapshot already in use.
    /// </summary>
    private IEnumerable<OperationValue[]> WithWholeTransfer(Attempt read, OperationValue[] balances)
    {
        foreach (var (accounts, _) in _late.Where(late => late.Span.Overlaps(read)))
        {
            var old = accounts.Max(account => Array.IndexOf(balances, Pair(account, BalanceBefore(account))));
            var fresh = accounts.ConvertAll(account => Pair(account, RowValues.NumberIn(account.Row)));
            if (old >= 0 && fresh.Exists(pair => Array.IndexOf(balances, pair) > old))
                yield return [.. balances[..old], fresh.Find(pair => pair[0] == balances[old][0]),
                    .. balances[(old + 1)..]];
        }

        static OperationValue Pair(RowVersion account, long? balance) =>
            OperationValue.Of(OperationValue.Of(RowName.Of(account.Row).Name), balance ?? 0);
    }
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Collects a transactional history, optionally with a faster bulk reader, and runs the isolation checker on it.
/// </summary>
internal sealed class TransactionHistoryCheck : IFileHistoryCheck
{
    private const string NoReads = "no-reads";

    private readonly TransactionModel _model;
    private readonly CheckRequest _request;
    private readonly IndependentTables _tables;

    public TransactionHistoryCheck(TransactionModel model, CheckRequest request)
    {
        (_model, _request) = (model, request);
        var needs = CheckerOf(SearchLimits.Default, explains: false).Needs;
        _tables = new IndependentTables(() => new TransactionTable(model, needs) { Initial = request.Initial });
    }

    public CheckReport? Found { get; private set; }

    public void Add(Operation operation) => _tables.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) => TransactionReader.ReadInto(_tables, input, progressed);

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        if (_tables.HasKeys)
            return DecideEachKey(limits, cancellationToken);
        var report = CheckerOf(limits, _request.Explains).Check(_tables.Keyless, cancellationToken);
        return new CheckReport(report.Result, report.Explanation);
    }

    /// <summary>
    /// Checks each independent key under one shared time limit. Only the first invalid key is explained.
    /// </summary>
    private CheckReport DecideEachKey(SearchLimits limits, CancellationToken cancellationToken)
    {
        var started = _request.Clock.GetTimestamp();
        var results = new List<CheckResult>();
        foreach (var (key, table) in _tables.All.Where(part => part.Table.Count > 0))
        {
            var left = limits with { Time = limits.Time - _request.Clock.GetElapsedTime(started) };
            var report = CheckerOf(left, _request.Explains && Found is null).Check(table, cancellationToken);
            results.Add(PrefixWithKey(key, report.Result));
            if (report.Result.Verdict != Verdict.Invalid)
                continue;
            Found ??= new CheckReport(results[^1], report.Explanation);
            if (!_request.All)
                break;
        }

        return new CheckReport(Merge(results), Found?.Explanation);
    }

    private static CheckResult PrefixWithKey(string? key, CheckResult result)
    {
        var prefix = key is null ? "" : $"key {PrintableText.Of(key)}: ";
        return result with { Findings = [.. result.Findings.Select(one => one with { Message = prefix + one.Message })] };
    }

    /// <summary>
    /// Combines the per-key results. Keys without reads make the verdict unknown only if no key was read.
    /// </summary>
    private static CheckResult Merge(List<CheckResult> results)
    {
        var looked = results.SelectMany(result => result.Looked)
            .GroupBy(count => count.Key, StringComparer.Ordinal)
            .ToImmutableSortedDictionary(same => same.Key, same => same.Sum(count => count.Value), StringComparer.Ordinal)
            .Add("independent-keys", results.Count);
        var telling = results.Where(result => result.Findings is not [{ Kind: NoReads }])
            .DefaultIfEmpty(results[0])
            .OrderByDescending(result => result.Verdict)
            .ToList();
        return telling[0] with { Findings = [.. telling.SelectMany(result => result.Findings)], Looked = looked };
    }

    private TransactionChecker CheckerOf(SearchLimits limits, bool explains) =>
        new(_model, _request.Consistency ?? TransactionChecker.UsualConsistency, limits, _request.Clock, _request.Transactions)
        {
            Explains = explains,
        };
}

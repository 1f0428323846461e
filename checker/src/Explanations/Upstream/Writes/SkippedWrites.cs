using System.Text;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>
/// Matches the findings and corrects the reads that result from one replica skipping committed requests.
/// </summary>
internal sealed class SkippedWrites
{
    private readonly Corrections _corrections;
    private readonly string _node;
    private readonly HashSet<LoggedRequest> _skipped;
    private readonly List<RowVersion> _versions;
    private readonly HashSet<string> _rows;
    private readonly HashSet<string> _keys;
    private readonly HashSet<long> _lost;
    private readonly HashSet<long> _unopposed;
    private readonly HashSet<long> _acknowledgedAlone;
    private readonly HashSet<long> _refusedAlone;

    public SkippedWrites(Corrections corrections, string node, DivergedReplica replica)
    {
        (_corrections, _node, _versions) = (corrections, node, replica.Missing);
        _skipped = [.. _versions.Select(version => version.Writer)];
        var (missing, extra) = (_versions.ConvertAll(version => version.Row), replica.Extra.ConvertAll(one => one.Row));
        _rows = [.. missing.Concat(extra).Select(row => PrintableKey.Of(Encoding.Latin1.GetBytes(row.Key)))];
        _keys = [.. missing.Select(row => RowName.Of(row).Name)];
        (_lost, _unopposed) = (InvocationsOf(missing), InvocationsOf(extra));

        // While it leads, clients get its decisions, so the other disks contradict them.
        _acknowledgedAlone = InvocationsOf([.. replica.Extra.Where(one => Led(one.Request)).Select(one => one.Row)]);
        _refusedAlone = InvocationsOf([.. _versions.Where(one => Led(one.Writer)).Select(one => one.Row)]);

        bool Led(LoggedRequest request) =>
            corrections.Replay.GroupOf(request).Leaders.GetValueOrDefault(request.Term) == node;
    }

    private LoggedWrites Log => _corrections.Log;

    /// <summary>Checks whether this replica's missing or extra rows explain a finding from a disk check.</summary>
    public bool Explains(Finding finding) =>
        finding is { Capture: not null, Key: { } key }
        && (finding.Kind, IsOwn: finding.Node == _node || finding.OtherNode == _node) switch
        {
            ("replica-differs" or "log-not-applied", true) => _rows.Contains(key),
            ("lost-version", true) => finding.Operations.Any(_lost.Contains),
            ("lost-value" or "stale-value", true) => _keys.Contains(key) && finding.Operations.Any(_lost.Contains),
            ("value-twice" or "failed-value", true) => finding.Operations.Any(_unopposed.Contains),
            ("lost-version" or "stale-value", false) => finding.Operations.Any(_acknowledgedAlone.Contains),
            ("value-twice" or "failed-value", false) => finding.Operations.Any(_refusedAlone.Contains),
            _ => false,
        };

    /// <summary>
    /// Corrects reads served by a replica that skipped committed writes. Stops checking keys whose reads cannot be
    /// corrected.
    /// </summary>
    public void CorrectReads(Func<Attempt, bool> isServedByReplica)
    {
        foreach (var version in _versions.Where(one => one.Next is null || !_skipped.Contains(one.Next.Writer)))
        {
            var (row, name) = (version.Row, RowName.Of(version.Row));
            var held = version.AndEarlier().FirstOrDefault(earlier => !_skipped.Contains(earlier.Writer))?.Row;
            if (!name.IsData || row.HasValue(held?.Value))
                continue;
            var isField = name.Family == RowFamily.HashField && Log.OperationsOn(name.Part).Any();
            var operations = (isField ? Log.OperationsOn(name.Part) : Log.OperationsOn(row)).ToList();
            var served = operations.FindAll(attempt =>
                attempt.Invocation.Index >= Log.SpanOf(version.Writer).Before && isServedByReplica(attempt));
            if (isField || operations.TrueForAll(IsOnRegister))
            {
                var until = version.Next is { } next ? Log.SpanOf(next.Writer).Before : long.MaxValue;
                foreach (var read in served.Where(attempt => attempt.IsOk && attempt.Invocation.Index < until))
                    CorrectRead(read, name.Part, ValueOf(held), ValueOf(row));
            }
            else if (served.Count > 0)
            {
                StopChecking(row, operations, served.Min(attempt => attempt.Invocation.Index));
            }
        }
    }

    private static bool IsOnRegister(Attempt attempt) =>
        attempt.Invocation is { Function: FunctionName.Read or FunctionName.Write, Value.Items: null };

    private void CorrectRead(Attempt read, string field, OperationValue stale, OperationValue right)
    {
        _corrections.ChangeReads(read, (key, value) => key == field && value == stale ? right : value);
        if (read.Completion.Function == FunctionName.Read && read.Completion.Value == stale)
            _corrections.SetResult(read, right);
    }

    /// <summary>
    /// Stops checking a key from a history index on, because later operations, such as increments, build on the
    /// diverged value.
    /// </summary>
    private void StopChecking(Mutation row, List<Attempt> operations, long from)
    {
        foreach (var attempt in operations.Where(attempt => attempt.Completion.Index > from))
        {
            if (attempt.Invocation.Function == FunctionName.Txn)
                _corrections.RemoveSteps(attempt, step =>
                    ReadingCalls.IsRead(step) && step[1].Text == RowName.Of(row).Name);
            else if (attempt.Invocation.Index < from)
                _corrections.MakeIndeterminate(attempt);
            else
                _corrections.Remove(attempt);
        }
    }

    private OperationValue ValueOf(Mutation? row)
    {
        if (Log.CanariesIn(row) is [var canary])
            return OperationValue.Of(canary);
        return StringValue.TryValue(row?.Value, out var text)
            ? OperationValue.Of(Encoding.Latin1.GetString(text))
            : default;
    }

    private HashSet<long> InvocationsOf(List<Mutation> rows) =>
        [.. rows.SelectMany(Log.CanariesIn).SelectMany(Log.WritersOf).Select(attempt => attempt.Invocation.Index)];
}

using System.Text;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>
/// Finds rows that an acknowledged request never stored, and removes just those writes from the history.
/// </summary>
internal sealed class DroppedWrites(Corrections corrections)
{
    private readonly ListCorrections _lists = new(corrections);
    private readonly ModelCorrections _models = new(corrections);

    /// <summary>The printable key and commit timestamp of each dropped row.</summary>
    public HashSet<(string? Key, ulong? Version)> Versions { get; } = [];

    /// <summary>The keys of the dropped rows, each with the time of its request.</summary>
    public List<(string Key, HistorySpan Span)> AffectedKeys { get; } = [];

    private LoggedWrites Log => corrections.Log;

    /// <summary>
    /// Corrects the history for writes dropped for the given reasons, and returns the number of affected requests.
    /// </summary>
    public int Correct(IReadOnlyCollection<DropReason> reasons)
    {
        var drops = 0;
        foreach (var request in corrections.Replay.Requests)
        {
            List<Mutation> rows = ReasonOf(request) is not { } reason || !reasons.Contains(reason) ? []
                : reason == DropReason.SameTimestamp ? request.Rows
                : corrections.Replay.DroppedRows(request);
            var hidden = reasons.Contains(DropReason.LockHidden) ? corrections.Replay.DroppedRows(request, true) : [];
            if (rows.Count + hidden.Count == 0)
                continue;
            drops++;
            if (!corrections.Confirm(request))
                continue;
            AffectedKeys.AddRange(rows.Concat(hidden).Select(row => (RowName.OwnerOf(row.Key), Log.SpanOf(request))));
            rows.ForEach(row => Correct(request, row, isAlone: false));
            hidden.ForEach(row => Correct(request, row, isAlone: true));
        }

        return drops;
    }

    private DropReason? ReasonOf(LoggedRequest request) => (request.Phase, request.Outcome) switch
    {
        (RequestPhase.OnePhase, RequestOutcome.Skipped) => DropReason.SameTimestamp,
        (RequestPhase.OnePhase, RequestOutcome.AlreadyDone) when HasRival(request) => DropReason.SameTimestamp,
        (RequestPhase.Prepare, RequestOutcome.Skipped) => DropReason.PrepareSkipped,
        (RequestPhase.Prepare, RequestOutcome.Applied) => DropReason.LockAborted,
        _ => null,
    };

    /// <summary>
    /// Checks whether a retry may have mistaken another operation's write for its own earlier attempt. That is possible
    /// if the stored data differs or two requests shared the earlier commit timestamp.
    /// </summary>
    private bool HasRival(LoggedRequest retry)
    {
        var group = corrections.Replay.GroupOf(retry);
        var found = group.Rules.VersionsOf(retry.Primary).Last(one => one.Timestamp == retry.PreviousCommit).Writer;
        return retry.Rows.Exists(row => RowName.Of(row).IsData
                && !found.Rows.Exists(other => other.Key == row.Key && other.HasValue(row.Value)))
            || group.Requests.Take(retry.Order).Any(other =>
                other != found && (other.Primary, other.Commit) == (retry.Primary, retry.PreviousCommit));
    }

    /// <param name="row">A row that it did not write.</param>
    /// <param name="isAlone">Whether its other rows were written, so that even a lost index or header matters.</param>
    private void Correct(LoggedRequest request, Mutation row, bool isAlone)
    {
        Versions.Add((PrintableKey.Of(Encoding.Latin1.GetBytes(row.Key)), request.Commit));
        if (_models.IsCheckedByRows(row))
            return;
        var name = RowName.Of(row);
        if (!name.IsData && name.Family != RowFamily.Size
            && !(isAlone && !RowName.IsFence(row.Key) && _models.Covers(row)))
            return;
        var shared = request.Outcome == RequestOutcome.AlreadyDone ? request.PreviousCommit : request.Commit;
        var stored = corrections.Replay.GroupOf(request).Rules.VersionsOf(row.Key)
            .FirstOrDefault(version => version.Writer.Order < request.Order && version.Timestamp <= shared);
        var canaries = Log.CanariesIn(row);
        var lost = canaries.FindAll(canary => !Log.Versions.Contains(canary));
        if (row.HasValue(stored?.Row.Value))
        {
            // It may be one request that was sent twice. Only two equal replies show that it was not.
            if (stored is not null && request.Phase == RequestPhase.OnePhase)
                new EqualResults(corrections).Correct(stored, isAppliedTwice: false);
        }
        else if (_models.Covers(row))
        {
            CorrectModel(request, row, lost.Select(Log.WriterOf).FirstOrDefault());
        }
        else if (name.Family == RowFamily.Size)
        {
            CorrectUncounted(request, name);
        }
        else if (canaries.Count > 0)
        {
            lost.ForEach(canary => UndoWrite(request, row, canary));
        }
        else if (corrections.AcknowledgedOn(row).Where(Log.SpanOf(request).Overlaps)
            .FirstOrDefault(attempt => RowValues.IsMadeBy(row, attempt.Completion)) is { } writer
            && !IsWrittenLater(request, row, writer))
        {
            corrections.Fail(writer);
        }
    }

    /// <summary>Checks whether a dropped add or enqueue was stored after all by a retry.</summary>
    private bool IsWrittenLater(LoggedRequest request, Mutation row, Attempt writer) =>
        writer.Invocation.Function is FunctionName.Add or FunctionName.Enqueue
        && corrections.Replay.GroupOf(request).Rules.VersionsOf(row.Key)
            .Any(version => version.Row.HasValue(row.Value));

    private void UndoWrite(LoggedRequest request, Mutation row, string canary)
    {
        if (!corrections.History.Unacknowledge(canary))
            return;
        foreach (var writer in Log.WritersOf(canary).Where(one => one.Completion.Type != OperationType.Fail))
        {
            if (corrections.Bank.AmountOf(row) is { } amount)
            {
                corrections.Bank.AddCompensation(corrections, row, -amount, corrections.Replay.CommitOf(request) ?? request);
                corrections.RemoveArgument(writer, canary);
            }
            else if (writer.Invocation.Function is FunctionName.Txn or FunctionName.Enqueue)
            {
                _lists.RemoveElement(row, canary, _ => false);
            }
            else
            {
                corrections.Fail(writer);
            }
        }
    }

    /// <summary>
    /// Corrects the history for a lost update of a list's length. Such a loss hides a pushed item, or leaves a hole
    /// where an item was popped.
    /// </summary>
    private void CorrectUncounted(LoggedRequest request, RowName list)
    {
        foreach (var item in corrections.Replay.PartsOf(request).SelectMany(part => part.Written))
        {
            if (RowName.Of(item.Row) is not { Family: RowFamily.ListItem } slot || slot.Name != list.Name)
                continue;
            if (item.Row.Value is null)
                _lists.RemovePopsOfHole(item.Row);
            else
                Log.AddedBy(item).ForEach(canary => _lists.RemoveElement(item.Row, canary, _ => false));
        }
    }

    private void CorrectModel(LoggedRequest request, Mutation row, Attempt? writer)
    {
        var isTorn = corrections.Replay.PartsOf(request).SelectMany(part => part.Written).Any(version =>
            RowName.Of(version.Row).IsData && version.Row.Key != row.Key
            && !version.Row.HasValue(version.Previous?.Row.Value));
        if (isTorn)
            _models.StopChecking(row, request);
        else
            _models.MakeIndeterminate(row, request, writer);
    }
}

using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>
/// Corrects the history for transactions that missed a commit applied late, below their snapshot timestamp. Both the
/// log order and the values written or returned must show the miss.
/// </summary>
internal sealed class LostUpdates(Corrections corrections)
{
    private readonly ListCorrections _lists = new(corrections);
    private readonly ModelCorrections _models = new(corrections);
    private readonly EqualResults _equal = new(corrections);

    private LoggedWrites Log => corrections.Log;

    /// <summary>Corrects the history for lost updates, and returns the number of racing requests found.</summary>
    public int Correct()
    {
        var readers = corrections.Replay.Requests.Where(request => request.Written.Count > 0).ToList();
        foreach (var late in readers.Where(request => request.IsLate && corrections.Confirm(request)))
        {
            corrections.Bank.NoteLate(late);
            CorrectReadsOf(late);
        }

        var races = new HashSet<LoggedRequest>();
        foreach (var version in readers.SelectMany(request => request.Written))
        {
            if (FindMissed(version) is not [var last, ..] missed)
                continue;
            if (last.Writer.IsLate)
                races.Add(version.Writer);
            if (!_models.IsCheckedByRows(version.Row)
                && corrections.Confirm(missed.Append(version).Select(one => one.Writer)))
                Correct(version, missed);
        }

        return races.Count;
    }

    /// <summary>
    /// Returns the preceding row versions that the writer of <c>version</c> may not have seen, newest first.
    /// </summary>
    private List<RowVersion> FindMissed(RowVersion version)
    {
        var reader = version.Writer;
        if (version.Previous is not { } previous
            || !corrections.Replay.LandedBelow(previous.Writer, reader)
            || RowName.Of(version.Row).Family is RowFamily.Other or RowFamily.Size or RowFamily.Claim)
            return [];
        if (Log.OperationOf(reader) is not { } operation)
            return [previous];

        // A write that was acknowledged before the operation began is not part of this race.
        return
        [
            .. previous.AndEarlier().TakeWhile(earlier => corrections.Replay.LandedBelow(earlier.Writer, reader)
                && operation.Invocation.Index < Log.SpanOf(earlier.Writer).Before
                && !(Log.OperationOf(earlier.Writer) is { IsOk: true } other
                    && other.Completion.Index < operation.Invocation.Index)),
        ];
    }

    private void Correct(RowVersion version, List<RowVersion> missed)
    {
        var (row, name, last) = (version.Row, RowName.Of(version.Row), missed[0]);
        if (_models.Covers(row))
        {
            CorrectModel(version, last);
        }
        else if (RowValues.NumberIn(row) - corrections.Bank.AmountOf(row) is { } seen)
        {
            if (seen - RowValues.NumberIn(last.Row) is { } gain and not 0
                && missed.Exists(one => corrections.Bank.BalanceBefore(one) == seen))
                corrections.Bank.AddCompensation(corrections, row, gain, version.Writer);
        }
        else if (name.Family == RowFamily.Message)
        {
            CorrectMessage(version, last);
        }
        else if (row.HasValue(last.Row.Value))
        {
            _equal.Correct(last, isAppliedTwice: true);
        }
        else if (row.Value is not null && (name.IsSlot || name.Family == RowFamily.Document))
        {
            RemoveOverwritten(version, missed);
        }
    }

    private void RemoveOverwritten(RowVersion version, List<RowVersion> missed)
    {
        var until = Log.SpanOf(version.Writer).Before;
        foreach (var canary in missed.SelectMany(Log.AddedBy)
            .Except(Log.CanariesIn(version.Row), StringComparer.Ordinal))
        {
            // A write that ran twice may have left the element elsewhere.
            if (Log.Versions[canary].All(missed.Contains) && Log.Versions[canary].Contains(missed[0]))
                _lists.RemoveElement(version.Row, canary, reader => reader.Invocation.Index < until);
        }
    }

    /// <summary>
    /// Corrects list reads that missed a late-applied commit within their snapshot. The log must show that the reader's
    /// snapshot covered the commit, or the reader must later have seen another of the commit's elements.
    /// </summary>
    private void CorrectReadsOf(LoggedRequest late)
    {
        if (Log.OperationOf(late) is not { Invocation.Function: FunctionName.Txn } writer)
            return;
        var added = late.Written.Where(version => RowName.Of(version.Row).Family != RowFamily.HashField)
            .SelectMany(Log.AddedBy, (version, canary) => (Version: version, Canary: canary))
            .Where(element => Log.WriterOf(element.Canary) == writer)
            .ToList();
        foreach (var (version, canary) in added)
        {
            foreach (var reader in corrections.AcknowledgedOn(version.Row).Where(Log.SpanOf(late).Overlaps))
            {
                var steps = (reader.Completion.Value.Items ?? []).Where(step => step.Count == 3).ToList();
                var hasSnapshot = steps.SelectMany(step => Log.Versions[step[2].Text ?? ""].Take(1)).Any(own =>
                    corrections.Replay.GroupOf(own.Writer) == corrections.Replay.GroupOf(late)
                    && corrections.Replay.LandedBelow(late, own.Writer));
                var seesRest = steps.SkipWhile(step => step[1].Text != RowName.Of(version.Row).Name)
                    .SelectMany(step => step[2].Items ?? [])
                    .Any(item => added.Exists(element => element.Canary == item.Text));

                // A reader that came after the element was overwritten is right to lack it.
                var isOverwritten = version.Next is { } next
                    && !Log.CanariesIn(next.Row).Contains(canary)
                        && Log.SpanOf(next.Writer).After < reader.Completion.Index;
                if (reader != writer && (hasSnapshot || seesRest) && !isOverwritten)
                    _lists.ShowElement(version, canary, reader);
            }
        }
    }

    /// <summary>
    /// Checks whether two SQS requests both deleted the same visibility row, which shows that they read the same
    /// message state.
    /// </summary>
    private static bool TookSameMessage(RowVersion version, RowVersion missed) => version.Writer.Written.Exists(one =>
        one is { Row.Value: null, Previous.Row.Value: null }
        && one.Previous.Writer == missed.Writer
        && RowName.Of(one.Row).Family == RowFamily.Visibility);

    /// <summary>
    /// Corrects an SQS receive that missed a concurrent receive (duplicating the message) or deletion (resurrecting
    /// it).
    /// </summary>
    private void CorrectMessage(RowVersion version, RowVersion missed)
    {
        if (!TookSameMessage(version, missed) || Log.CanariesIn(version.Row) is not [var body])
            return;
        if (missed.Row.Value is not null)
        {
            _equal.RemoveSecond(missed, result => result.Function == FunctionName.Receive && result.Value.Text == body);
            if (version.Next is { Row.Value: null })
                return;
        }

        // The first deletion was undone, or it had the receipt that was overwritten.
        var span = Log.SpanOf(missed.Writer);
        if (corrections.AcknowledgedOn(version.Row).FirstOrDefault(one => one.Completion.Index > span.After
            && one.Invocation.Function == FunctionName.Delete && one.Invocation.Value.Text == body) is { } deletion)
            corrections.MakeIndeterminate(deletion);
    }

    private void CorrectModel(RowVersion version, RowVersion missed)
    {
        var (row, name) = (version.Row, RowName.Of(version.Row));
        var (kept, added) = (Log.CanariesIn(row), Log.AddedBy(missed));
        if (name.Family == RowFamily.Deduplication
            && (missed.Previous?.Row.Value, missed.Row.Value, row.Value) is (null, not null, not null))
            _models.SeparateSend(row, Log.SpanOf(missed.Writer));
        if (!name.IsData || !missed.Writer.IsLate || missed.Row.HasValue(missed.Previous?.Row.Value))
            return;

        if (TookSameMessage(version, missed))
        {
            _models.StopChecking(row, missed.Writer);
        }
        else if (name.Family != RowFamily.Message && !added.Exists(kept.Contains))
        {
            var isPartlyUndone = added.Count > 0
                && Log.CanariesIn(missed.Previous?.Row).Exists(kept.Contains)
                && missed.Writer.Written.Exists(other =>
                    other.Next?.Writer != version.Writer && RowName.Of(other.Row).IsData);
            if (isPartlyUndone)
                _models.StopChecking(row, missed.Writer);
            _models.MakeIndeterminate(row, missed.Writer, Log.OperationOf(missed.Writer));
            _models.RemoveReads(row, Log.SpanOf(missed.Writer) with { Before = Log.SpanOf(version.Writer).Before });
        }
    }
}

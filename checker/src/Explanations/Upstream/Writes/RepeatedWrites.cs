using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>
/// Finds forwarded Redis writes that were applied more than once, and adds the extra executions to the history.
/// </summary>
internal sealed class RepeatedWrites(Corrections corrections, int maxCopies)
{
    private LoggedWrites Log => corrections.Log;

    /// <summary>Adds the duplicate executions to the history, and returns the number of duplicated writes.</summary>
    public int Correct()
    {
        var canaries = Log.Canaries.CountBy(canary => canary.Operation ?? -1).ToDictionary();
        var repeats = 0;
        foreach (var write in FindRepeatedValues().GroupBy(value => value.Writer))
        {
            var copies = write.First().Copies;
            var isWhole = write.All(value => value.Copies.Count == copies.Count)
                && write.Count() >= canaries.GetValueOrDefault(write.Key.Invocation.Index);
            if (FindObjection(write.Key, copies, isWhole) is { } objection)
            {
                corrections.Decline(objection);
            }
            else if (corrections.Confirm(write.SelectMany(value => value.Copies, (_, copy) => copy.Writer)))
            {
                repeats++;
                AddCopies(write.Key, [.. write]);
            }
        }

        return repeats;
    }

    private static OperationValue NameOfCopy(OperationValue value, int copy) =>
        copy == 0 ? value : OperationValue.Of($"copy {copy + 1} of {value}");

    private IEnumerable<RepeatedValue> FindRepeatedValues()
    {
        foreach (var held in Log.Versions.Where(held => held.Skip(1).Any()))
        {
            // In a model's history other commands copy and rewrite values, so a second version proves nothing.
            if (Log.WriterOf(held.Key) is { } writer
                && !ModelCorrections.IsModelled(writer)
                && held.All(version => RowName.Of(version.Row).IsRedisData))
                yield return new RepeatedValue(writer, OperationValue.Of(held.Key), [.. held]);
        }

        // A member or score has no canary, but one operation alone adds it.
        var members = corrections.Replay.Requests.SelectMany(request => request.Written)
            .Where(version => version.Row.Value is not null
                && RowName.Of(version.Row).Family is RowFamily.SetMember or RowFamily.Score)
            .GroupBy(version => (version.Row.Key, RowValues.NumberIn(version.Row)));
        foreach (var copies in members.Select(same => same.ToList()).Where(same => same.Count > 1))
        {
            // A command that rewrites a whole set puts its unchanged members again.
            copies.RemoveAll(copy => copy.Row.HasValue(copy.Previous?.Row.Value));
            if (copies is [{ Row: var row }, _, ..]
                && Log.OperationsOn(row).Where(attempt => RowValues.IsMadeBy(row, attempt.Invocation))
                    .ToList() is [var writer])
                yield return new RepeatedValue(writer, writer.Invocation.Value, copies);
        }
    }

    /// <summary>
    /// Returns why command forwarding cannot explain a duplicated write, or null if it can. Each Raft term since the
    /// invocation allows more copies, because deposed leaders forward the command again.
    /// </summary>
    private string? FindObjection(Attempt write, List<RowVersion> copies, bool isWhole)
    {
        var first = copies[0].Writer;
        var group = corrections.Replay.GroupOf(first);
        var since =
            (group.Requests.Take(first.Order).LastOrDefault(one => Log.SpanOf(one).Before <= write.Invocation.Index)
            ?? group.Requests[0]).Term;
        var leaders = group.Leaders.Where(term => term.Key >= since && term.Key <= first.Term).ToList();
        var isAlone = copies.TrueForAll(copy => RowName.Of(copy.Row).Name == RowName.Of(copies[0].Row).Name
            && copy.Writer.Written.SelectMany(version => Log.CanariesIn(version.Row))
                .All(canary => Log.WriterOf(canary) == write));
        return write switch
        {
            _ when !isWhole || !isAlone || copies.DistinctBy(copy => copy.Timestamp).Count() < copies.Count =>
                "a value was stored again, but not by another run of its whole command",
            _ when copies.Count > maxCopies * (long)(copies[^1].Writer.Term - since + 1) =>
                $"a write was applied more than {maxCopies} times for each leader",
            { Completion.Type: OperationType.Fail } => "a repeated write was reported as failed",
            _ when leaders.Count == 0 => $"the logs do not show which node led term {first.Term}",
            _ when leaders.TrueForAll(term => term.Value == write.Node) =>
                "a repeated write was sent to the leader, not forwarded",
            _ => null,
        };
    }

    private void AddCopies(Attempt write, List<RepeatedValue> values)
    {
        var sent = write.Invocation;

        // These checkers need unique values, so each copy gets a name of its own.
        var isRenamed = sent.Function == FunctionName.Txn || sent is { Function: FunctionName.Write, Value.Count: 2 };
        for (var copy = values[0].Copies.Count - 1; copy > 0; copy--)
        {
            var spans = values.ConvertAll(value => Log.SpanOf(value.Copies[copy].Writer));
            var after = Math.Max(sent.Index, spans.Min(one => one.After));
            var span = new HistorySpan(after, Math.Max(after + 1, spans.Max(one => one.Before)));
            values.ForEach(value => corrections.History.RepeatCanary(value.Value.ToString(), span.After + 1));
            var left = values.FindAll(value => value.Copies.Count(one => !IsOverwritten(one)) > copy);
            if (left.Count > 0)
                corrections.Add(write, isRenamed ? Rename(sent, left, copy) : sent.Value, span);
        }

        // The reply came from one of the copies, and the log does not say which.
        if (sent.Function == FunctionName.Txn)
            corrections.RemoveSteps(write, ReadingCalls.IsRead);
        if (isRenamed)
            values.ForEach(RenameInReads);
    }

    /// <summary>
    /// Checks whether a duplicated list element committed late and was then overwritten by a transaction that had not
    /// seen it.
    /// </summary>
    private bool IsOverwritten(RowVersion copy) => RowName.Of(copy.Row).IsSlot
        && copy.Next is { Row.Value: not null } next
        && corrections.Replay.LandedBelow(copy.Writer, next.Writer);

    private static OperationValue Rename(Operation sent, List<RepeatedValue> values, int copy) =>
        sent.Function == FunctionName.Write
            ? OperationValue.Of(NameOfCopy(sent.Value[0], copy), sent.Value[1])
            : OperationValue.Of([.. sent.Value.Items!.Value
                .Where(step => values.Exists(value => value.Value == step[2]))
                .Select(step => OperationValue.Of(step[0], step[1], NameOfCopy(step[2], copy)))]);

    private void RenameInReads(RepeatedValue value)
    {
        var name = RowName.Of(value.Copies[0].Row);
        var spans = value.Copies.ConvertAll(copy => Log.SpanOf(copy.Writer));
        foreach (var reader in Log.OperationsOn(name.Family == RowFamily.HashField ? name.Part : name.Name))
        {
            if (name.IsSlot)
            {
                corrections.ChangeReads(reader, (_, list) => NumberCopies(list, value));
                continue;
            }

            // A copy can be read from when it is applied until the next one is.
            var oldest = spans.Skip(1).Count(span => span.Before <= reader.Invocation.Index);
            var isAmbiguous = spans.Skip(1).Any(span => span.Overlaps(reader));
            if (reader.Invocation.Function != FunctionName.Txn && reader.Completion.Value != value.Value)
                continue;
            switch (reader.Invocation.Function, isAmbiguous)
            {
                case (FunctionName.Txn, true):
                    corrections.RemoveSteps(reader, step => ReadingCalls.IsRead(step) && step[2] == value.Value);
                    break;
                case (FunctionName.Txn, false):
                    corrections.ChangeReads(reader, (_, read) => read == value.Value ? NameOfCopy(read, oldest) : read);
                    break;
                case (_, true):
                    corrections.Remove(reader);
                    break;
                default:
                    corrections.SetResult(reader, NameOfCopy(value.Value, oldest));
                    break;
            }
        }
    }

    private static OperationValue NumberCopies(OperationValue list, RepeatedValue value)
    {
        var copy = 0;
        return list.Items is { } items
            ? OperationValue.Of([.. items.Select(item => item == value.Value ? NameOfCopy(item, copy++) : item)])
            : list;
    }

    private sealed record RepeatedValue(Attempt Writer, OperationValue Value, List<RowVersion> Copies);
}

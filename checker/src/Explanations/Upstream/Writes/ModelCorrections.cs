using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>Corrects S3 and SQS model histories, mostly by relaxing the checks on the affected group of keys.</summary>
internal sealed class ModelCorrections(Corrections corrections)
{
    public static bool IsModelled(Attempt attempt) => attempt.Invocation.Function
        is RedisHistory.Command or RedisHistory.Multi or RedisHistory.Script or RedisHistory.Sequence
        or ServiceHistory.Request;

    /// <summary>
    /// Checks whether requests on a row's key are verified against the stored rows by <c>StepAnalysis</c>. Their
    /// history then needs no correction.
    /// </summary>
    public bool IsCheckedByRows(Mutation row) => corrections.Log.OperationsOn(row)
        .Any(attempt => RowName.TableOf(row.Key) is null ? RedisKeys.AreNamedBy(attempt) : IsModelled(attempt));

    public bool Covers(Mutation row) => corrections.Log.OperationsOn(row).Any(IsModelled);

    /// <summary>
    /// Marks <c>operation</c> as indeterminate. If it is null, marks the acknowledged writes to the row's key that
    /// overlapped the request.
    /// </summary>
    public void MakeIndeterminate(Mutation row, LoggedRequest request, Attempt? operation)
    {
        var span = corrections.Log.SpanOf(request);
        List<Attempt> writes = operation is null
            ? [.. corrections.AcknowledgedOn(row).Where(attempt => IsModelled(attempt) && span.Overlaps(attempt))]
            : [operation];
        writes.ForEach(corrections.MakeIndeterminate);
    }

    public void RemoveReads(Mutation row, HistorySpan span)
    {
        foreach (var read in corrections.AcknowledgedOn(row).Where(one => !IsModelled(one) && span.Overlaps(one)))
            corrections.Remove(read);
    }

    /// <summary>
    /// Stops checking a row's key group from <c>request</c> onward, because that request left a state that the model
    /// cannot represent.
    /// </summary>
    public void StopChecking(Mutation row, LoggedRequest request) =>
        StopChecking(corrections.Log.OperationsOn(row), corrections.Log.SpanOf(request).After);

    /// <summary>
    /// Removes the operations that begin after history index <c>end</c>, and makes those that span it indeterminate.
    /// </summary>
    public void StopChecking(IEnumerable<Attempt> operations, long end)
    {
        var later = operations.Where(attempt => attempt.Completion.Index > end).ToList();
        if (later.Count > 0)
            corrections.History.RemoveAdded(later[0].Invocation.Key, end);
        foreach (var attempt in later)
        {
            if (attempt.Invocation.Index <= end)
                corrections.MakeIndeterminate(attempt);
            else
                corrections.Remove(attempt);
        }
    }

    /// <summary>Assigns a distinct deduplication id to the SQS send that stored a duplicate message.</summary>
    public void SeparateSend(Mutation deduplication, HistorySpan first)
    {
        var id = $"\"MessageDeduplicationId\":\"{RowName.Of(deduplication).Part}";
        var message = $"\"{RowValues.Member(deduplication, "message_id")}\"";
        var sends = corrections.Log.OperationsOn(deduplication)
            .Where(send => send.Invocation.Index < first.Before && send.Invocation.Value.Count == 1
                && Has(send.Invocation, id + '"'))
            .ToList();
        var second = sends.Find(send => Has(send.Completion, message))
            ?? sends.Find(send => send.Completion.Type == OperationType.Info);
        if (second is null)
            return;
        var history = corrections.History;
        foreach (var part in new[] { history[second.Invocation.Index], history[second.Completion.Index] })
        {
            if (part.Value.Items is not [{ Items: [var name, { Text: { } request }, var reply] }])
                continue;
            var renamed = OperationValue.Of(request.Replace(id + '"', id + "-again\"", StringComparison.Ordinal));
            history.Replace(part with { Value = OperationValue.Of([OperationValue.Of(name, renamed, reply)]) });
        }

        corrections.Count(second);

        static bool Has(Operation operation, string text) =>
            operation.Value.ToString().Contains(text, StringComparison.Ordinal);
    }
}

using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>
/// Moves the steps of a script on a key that changed unnoticed into an operation of their own, which ends with that
/// change. They are then checked at the script's snapshot, and its other steps at its commit.
/// </summary>
internal sealed class UncheckedReads(Corrections corrections)
{
    private LoggedWrites Log => corrections.Log;

    /// <summary>Returns how often the log shows the mechanism.</summary>
    public int Correct()
    {
        var found = 0;
        foreach (var group in corrections.Replay.Groups)
        {
            var versions = group.Requests.SelectMany(request => request.Written)
                .ToLookup(version => RowName.OwnerOf(version.Row.Key), StringComparer.Ordinal);
            foreach (var entry in group.Requests.Where(one => one.Start < one.Commit && one.Written.Count > 0))
                found += FindScripts(entry).Sum(script => Correct(script, entry, versions));
        }

        return found;
    }

    /// <summary>The keys of a group are named after it, as <c>y3.a</c> is in <c>y3</c>.</summary>
    private static List<string> KeysOf(Attempt script, params IEnumerable<OperationValue> steps) =>
    [
        .. steps.SelectMany(step => (step.Items ?? []).SkipLast(1)).Select(word => word.Text).OfType<string>()
            .Where(word => word.StartsWith(script.Key + '.', StringComparison.Ordinal))
            .Distinct(StringComparer.Ordinal),
    ];

    private static List<string> KeysOf(Attempt script) => KeysOf(script, script.Invocation.Value.Items ?? []);

    /// <summary>An entry without a canary is a script's only if no other write of its keys was under way.</summary>
    private IEnumerable<Attempt> FindScripts(LoggedRequest entry)
    {
        if (entry.Phase != RequestPhase.OnePhase)
            return [];
        var written = entry.Rows.ConvertAll(row => RowName.OwnerOf(row.Key));
        List<Attempt> candidates = Log.OperationOf(entry) is { } known
            ? [known]
            :
            [
                .. Log.OperationsOn(new Mutation(written[0], null)).Where(one => Log.SpanOf(entry).Overlaps(one)
                    && one.Invocation.Function != FunctionName.Read
                    && written.TrueForAll(KeysOf(one).Contains)),
            ];
        return candidates.Where(one => candidates.Count == 1 && one.Invocation.Function == RedisHistory.Script
            && one.Completion.Type != OperationType.Fail
            && !corrections.History.Weakened.Contains(one.Completion.Index)
            && written.TrueForAll(KeysOf(one).Contains));
    }

    private int Correct(Attempt script, LoggedRequest entry, ILookup<string, RowVersion> versions)
    {
        var listed = entry.Rows.Select(row => row.Key).Concat(entry.Reads).Select(RowName.OwnerOf);
        var found = 0;
        foreach (var key in KeysOf(script).Except(listed, StringComparer.Ordinal))
        {
            var change = versions[key]
                .FirstOrDefault(version => version.Timestamp > entry.Start && version.Writer.Order < entry.Order);

            // To miss a write that was acknowledged before the script began is a stale read.
            if (change is null || Log.SpanOf(change.Writer).Before <= script.Invocation.Index
                || !corrections.Confirm(entry, change.Writer))
                continue;
            Split(script, key, Math.Min(script.Completion.Index, Log.SpanOf(change.Writer).Before));
            found++;
        }

        return found;
    }

    private void Split(Attempt script, string key, long end)
    {
        var history = corrections.History;
        var (sent, result) = (history[script.Invocation.Index], corrections.ResultOf(script));
        if (script.IsOk && Select(sent, AtSnapshot) is { Value.Count: > 0 } early)
            history.Add(early, Select(result, AtSnapshot) with { Index = end });
        history.Replace(Select(sent, AtCommit));
        history.Replace(Select(result, AtCommit));
        corrections.Count(script);

        OperationValue? AtSnapshot(OperationValue step) =>
            KeysOf(script, step) is [var only] && only == key ? step : null;

        // Of the commands on two keys, only DEL can change one and not the other.
        OperationValue? AtCommit(OperationValue step) => KeysOf(script, step) switch
        {
            var keys when !keys.Contains(key) => step,
            [_, _, ..] when step[0].Text == "DEL" =>
                OperationValue.Of([.. step.Items!.Value.Where(word => word.Text != key)]),
            _ => null,
        };

        static Operation Select(Operation whole, Func<OperationValue, OperationValue?> keep) => whole with
        {
            Value = OperationValue.Of([.. (whole.Value.Items ?? []).Select(keep).OfType<OperationValue>()]),
        };
    }
}

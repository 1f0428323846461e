using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Damage;

/// <summary>
/// The successive states of one client key's rows, decoded for comparison with replies in the history.
/// </summary>
internal sealed class KeyRows
{
    private readonly LoggedWrites _log;
    private readonly List<RowSet> _states = [RowSet.Empty];
    private readonly List<HistorySpan> _spans;
    private readonly bool _isBank;
    private readonly Dictionary<int, Contents> _contents = [];

    public KeyRows(CommitIndex index, LoggedWrites log, string key, List<LoggedCommit> commits)
    {
        (_log, Key, Commits) = (log, key, commits);
        _isBank = log.OperationsOn(key).Any(one => one.Invocation.Function == FunctionName.Transfer);

        // A write must be visible once it is acknowledged, or applied in all its groups.
        _spans = commits.ConvertAll(commit => index.SpanOf(commit) with
        {
            Before = !commit.IsMixed && index.SenderOf(commit) is { IsOk: true } sender
                ? sender.Completion.Index
                : commit.Entries.Max(entry => log.SpanOf(entry).Before),
        });
        commits.ForEach(commit => _states.Add(_states[^1].With(commit.Stored)));
    }

    public string Key { get; }

    public List<LoggedCommit> Commits { get; }

    public RowSet Before(int position) => _states[position];

    /// <summary>
    /// Checks whether a commit increased the inconsistency among the key's rows, such as a wrong element count.
    /// </summary>
    public bool IsDamagedBy(int position) => Read(position + 1).Damage > Read(position).Damage;

    /// <summary>
    /// Checks whether a reply contains only values that were stored during its request. A read of the whole key must
    /// also include every value stored throughout the request.
    /// </summary>
    public bool Allows(Attempt attempt)
    {
        var first = _spans.TakeWhile(span => span.Before <= attempt.Invocation.Index).Count();
        var last = Math.Max(first, _spans.FindLastIndex(span => span.After < attempt.Completion.Index) + 1);
        var states = Enumerable.Range(first, last - first + 1).Select(Read).ToList();
        var (isModelled, sent) = (ModelCorrections.IsModelled(attempt), ValuesIn(attempt.Invocation.Value).ToList());
        var isWhole = attempt.Invocation is { Function: FunctionName.Read, Value.IsNil: true }
            || (attempt.Invocation.Function == FunctionName.Txn && StepsOf(attempt).All(ReadingCalls.IsRead));
        return RepliesOf(attempt).All(reply => ValuesIn(reply).ToList() is var shown
            && shown.CountBy(value => value, StringComparer.Ordinal)
                .All(one => IsHeld(one.Key, isModelled ? 1 : one.Value))
            && (!isWhole || states[0].Visible.Except(shown, StringComparer.Ordinal)
                .All(missing => states.Exists(state => !state.Visible.Contains(missing)))));

        // An account without a row has its opening balance, and an API call has much in its reply besides values.
        bool IsHeld(string value, int times) => _log.IsCanary(value)
            ? times <= states.Max(state => state.Held[value].Count()) + sent.Count(own => own == value)
            : isModelled || attempt.Invocation is { Function: FunctionName.Read, Value.Count: > 0 }
                || sent.Contains(value)
                || states.Exists(state => state.Held.Contains(value))
                || (_isBank && (attempt.Completion.Value.Items ?? []).Any(pair => pair.Items is [{ Text: { } name }, _]
                    && _states[first][name].IsEmpty && ValuesIn(pair).Contains(value, StringComparer.Ordinal)));
    }

    private IEnumerable<OperationValue> StepsOf(Attempt transaction) =>
        (transaction.Completion.Value.Items ?? []).Where(step => step.Count == 3 && step[1].Text == Key);

    private IEnumerable<OperationValue> RepliesOf(Attempt attempt) => attempt.Invocation.Function == FunctionName.Txn
        ? StepsOf(attempt).Where(ReadingCalls.IsRead).Select(step => step[2])
        : [attempt.Completion.Value];

    private IEnumerable<string> ValuesIn(OperationValue value) =>
        value.Items?.SelectMany(ValuesIn) ?? (value.IsNil ? [] : ValuesIn(value.Text ?? value.ToString()));

    /// <summary>
    /// Returns the canaries in a text, or the text itself if it has none. Histories record long values by their
    /// canaries.
    /// </summary>
    private List<string> ValuesIn(string text) =>
        _log.MarkedIn(Encoding.Latin1.GetBytes(text)) is [_, ..] canaries ? canaries : [text];

    private Contents Read(int position)
    {
        if (_contents.TryGetValue(position, out var known))
            return known;

        var (state, held, visible, damage) = (_states[position], new List<string>(), new List<string>(), 0L);
        foreach (var owner in state.ClientKeys)
        {
            var rows = state[owner].Select(row => new Mutation(row.Key, row.Value)).ToList();
            var values = new RedisRows(state[owner], _log.RemovePadding).ReadValues();
            var numbers = rows.Select(RowValues.NumberIn).OfType<long>().Select(RedisNumbers.Format).ToList();
            var canaries = rows.SelectMany(row => _log.MarkedIn(RowValues.ContentOf(row))).ToList();
            held.AddRange([owner, .. numbers, .. canaries, .. rows.Select(row => RowName.Of(row).Part)]);
            held.AddRange(
                values.SelectMany(value => value.Strays).Where(stray => !ValuesIn(stray).Exists(_log.IsCanary)));

            // Each field of a hash is a key of its own, so the length of the hash says nothing about it.
            damage += values.Where(value => value.Entry.Type != RedisEntry.Hash)
                .Sum(value => Math.Abs(value.Count - value.Length) + value.Strays.Count);
            visible.AddRange(values.FirstOrDefault() switch
            {
                { Entry.Type: RedisEntry.List } list => ValuesIn(list.Entry.Items),
                { Entry.Type: RedisEntry.Set } set => ValuesIn(set.Entry.Items),
                { Entry.Type: RedisEntry.Text } => numbers,
                { Entry.Type: RedisEntry.Stream, IsIntact: false } => [],
                _ => canaries,
            });
        }

        return _contents[position] =
            new Contents(held.ToLookup(one => one, StringComparer.Ordinal), [.. visible], damage);
    }

    /// <param name="Held">What some row holds.</param>
    /// <param name="Visible">What a read of the whole key must find.</param>
    /// <param name="Damage">In how many elements the rows contradict each other.</param>
    private sealed record Contents(ILookup<string, string> Held, HashSet<string> Visible, long Damage);
}

using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Races;

/// <summary>The events of one key, on which corrections are tried before they are made.</summary>
/// <param name="events">With the corrections so far.</param>
/// <param name="isInvalid">Runs the key's checkers on a history.</param>
internal sealed class KeyHistory(List<Operation> events, Predicate<History> isInvalid)
{
    private readonly HashSet<long> _doubted = [];

    /// <summary>How many events are known to have no violation.</summary>
    private int _valid;

    /// <summary>The invocation whose completion ends the shortest invalid beginning; null if there is none.</summary>
    public Operation? FindFirstWrong()
    {
        var invalid = events.Count;
        if (_doubted.Count > 0 && !IsInvalid(invalid, []))
            return null;
        while (invalid - _valid > 1)
        {
            var middle = (_valid + invalid) / 2;
            (_valid, invalid) = IsInvalid(middle, []) ? (_valid, middle) : (middle, invalid);
        }

        return events.FindLast(one => one.Type == OperationType.Invoke && one.Process == events[_valid].Process
            && one.Index <= events[_valid].Index);
    }

    /// <summary>
    /// Gives as few of these operations as possible an unknown outcome, so that the first wrong completion is right.
    /// Returns null, and changes nothing, if all of them do not suffice.
    /// </summary>
    public List<Attempt>? TryDoubt(IEnumerable<Attempt> suspects)
    {
        var doubted = suspects.Where(one => one.IsOk && !_doubted.Contains(one.Completion.Index))
            .DistinctBy(one => one.Completion.Index)
            .ToList();
        if (doubted.Count == 0 || IsInvalid(_valid + 1, doubted))
            return null;
        foreach (var spared in doubted.ToList())
        {
            if (doubted.FindAll(one => one != spared) is [_, ..] rest && !IsInvalid(_valid + 1, rest))
                doubted = rest;
        }

        _doubted.UnionWith(doubted.Select(one => one.Completion.Index));
        return doubted;
    }

    private bool IsInvalid(int count, List<Attempt> doubted)
    {
        var (history, sent) = (new List<Operation>(count), new Dictionary<int, OperationValue>());
        foreach (var one in events.Take(count))
        {
            if (one.Type == OperationType.Invoke)
                sent[one.Process] = one.Value;
            var isDoubted = one.Type == OperationType.Ok
                && (_doubted.Contains(one.Index) || doubted.Exists(attempt => attempt.Completion.Index == one.Index));
            history.Add(isDoubted ? one with { Type = OperationType.Info, Value = sent[one.Process] } : one);
        }

        return isInvalid(new History(history));
    }
}

using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Collects corrections of a history. Events keep their recorded indices, so that findings still point into the stored
/// history. An event that is moved or added shares the index of the event before which it is placed.
/// </summary>
internal sealed class HistoryEditor(History recorded) : IHistoryEdits
{
    private readonly Dictionary<long, Operation> _replaced = [];
    private readonly Dictionary<long, (long Completion, long Time)> _moved = [];
    private readonly List<(Operation Invocation, Operation Completion)> _added = [];
    private readonly Dictionary<long, string> _failures = [];
    private readonly HashSet<long> _removed = [];
    private readonly HashSet<string> _unacknowledged = new(StringComparer.Ordinal);
    private readonly List<(string Canary, long Invocation)> _repeats = [];
    private int _excuses;

    /// <summary>The id of the known issue that is making corrections.</summary>
    public string Issue { get; set; } = "";

    /// <summary>A counter that increases with every correction to the history.</summary>
    public int Version { get; private set; }

    /// <summary>The number of corrections, excluding calls to <c>ExcuseFailure</c>.</summary>
    public int Edits => Version - _excuses;

    /// <summary>The completion indexes of operations that were removed or are now checked less strictly.</summary>
    public HashSet<long> Weakened { get; } = [];

    public Operation this[long index] => _replaced.GetValueOrDefault(index) ?? recorded[(int)index];

    /// <summary>
    /// Replaces the history event that has the same index. If its outcome changes, the operation is recorded as checked
    /// less strictly.
    /// </summary>
    public void Replace(Operation corrected)
    {
        if (corrected.Type != this[corrected.Index].Type)
            Weakened.Add(corrected.Index);
        _replaced[corrected.Index] = corrected;
        Version++;
    }

    /// <summary>Adds an operation by a new process. Each event goes before the recorded event of its index.</summary>
    public void Add(Operation invocation, Operation completion)
    {
        _added.Add((invocation, completion));
        Version++;
    }

    public void Remove(Attempt attempt)
    {
        _removed.UnionWith([attempt.Invocation.Index, attempt.Completion.Index]);
        Weakened.Add(attempt.Completion.Index);
        Version++;
    }

    /// <summary>Removes the previously added operations on a key that complete after a history index.</summary>
    public void RemoveAdded(string? key, long after) =>
        Version += _added.RemoveAll(added => added.Invocation.Key == key && added.Completion.Index > after);

    public IEnumerable<string> FindEditedKeys(IEnumerable<Attempt> attempts) => attempts
        .Where(attempt => IsEdited(attempt.Invocation.Index) || IsEdited(attempt.Completion.Index))
        .Select(attempt => attempt.Invocation.Key)
        .Concat(_added.Select(added => added.Invocation.Key))
        .OfType<string>();

    /// <summary>Tells the disk checkers that this written value need not be stored.</summary>
    /// <returns>Whether they had required one so far.</returns>
    public bool Unacknowledge(string canary)
    {
        Version++;
        return _unacknowledged.Add(canary);
    }

    /// <summary>Tells the disk checkers that an added operation writes a canary again.</summary>
    public void RepeatCanary(string canary, long invocation)
    {
        _repeats.Add((canary, invocation));
        Version++;
    }

    /// <summary>Moves an operation's invocation to an earlier time, in a new process, keeping its result.</summary>
    /// <returns>Whether it had not been weakened before.</returns>
    public bool InvokeAt(Attempt attempt, long time)
    {
        var index = attempt.Invocation.Index;
        if (time >= (_moved.TryGetValue(index, out var move) ? move.Time : attempt.Invocation.Time))
            return false;
        _moved[index] = (attempt.Completion.Index, time);
        Version++;
        return Weakened.Add(attempt.Completion.Index);
    }

    /// <summary>Keeps a failed attempt from counting against availability. It stays in the history.</summary>
    /// <returns>Whether it had not been excused before.</returns>
    public bool ExcuseFailure(Attempt attempt)
    {
        Weakened.Add(attempt.Completion.Index);
        Version++;
        _excuses++;
        return _failures.TryAdd(attempt.Completion.Index, Issue);
    }

    public RunRecord ApplyTo(RunRecord run) => Version == 0
        ? run
        : run with
        {
            History = Build(),
            Canaries = [.. Correct(run.Canaries)],
            ExcusedFailures = _failures.ToImmutableDictionary(),
        };

    private bool IsEdited(long index) =>
        _replaced.ContainsKey(index) || _removed.Contains(index) || _moved.ContainsKey(index);

    private IEnumerable<Canary> Correct(IEnumerable<Canary> canaries)
    {
        var repeats = _repeats.ToLookup(repeat => repeat.Canary, repeat => repeat.Invocation, StringComparer.Ordinal);
        foreach (var canary in canaries)
        {
            var text = Encoding.Latin1.GetString(canary.Value.Span);
            var unanswered = canary with { Acked = false, Acknowledgement = null };
            yield return _unacknowledged.Contains(text) ? unanswered : canary;
            foreach (var invocation in repeats[text])
                yield return unanswered with { Operation = invocation };
        }
    }

    private History Build()
    {
        var process = recorded.Max(operation => operation.Process);
        var events =
            recorded.Select(operation => _removed.Contains(operation.Index) ? null : this[operation.Index]).ToArray();
        var placed = new List<Operation>();
        foreach (var (index, (completion, time)) in _moved.Where(move => !_removed.Contains(move.Key)))
        {
            var place = index;
            while (place > 0 && recorded[(int)place - 1].Time >= time)
                place--;
            placed.Add(this[index] with { Index = place, Time = time, Process = ++process });
            (events[index], events[completion]) = (null, this[completion] with { Process = process });
        }

        foreach (var (invocation, completion) in _added)
            placed.AddRange(invocation with { Process = ++process }, completion with { Process = process });
        var all = placed.OrderBy(operation => operation.Time).Concat(events.OfType<Operation>());
        return new History([.. all.OrderBy(operation => operation.Index)]);
    }
}

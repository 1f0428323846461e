using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// Compares the replies that one process got, on keys of its own, with those of Redis. After a difference or a command
/// outside the model, the keys involved are not compared until they are deleted or overwritten.
/// </summary>
/// <param name="group">The name of the keys.</param>
internal sealed class CompatibilityCheck(string group)
{
    private const int ShownWrites = 5;

    private readonly HashSet<string> _unknown = new(StringComparer.Ordinal);
    private readonly List<RedisCommand> _writes = [];
    private readonly Suspects _suspects = new();
    private RedisState _state = new([Keyspace.Empty]);

    /// <summary>Every difference, in order.</summary>
    public List<Finding> Findings { get; } = [];

    /// <summary>How many replies were compared.</summary>
    public long Compared { get; private set; }

    /// <param name="call">The next operation that completed.</param>
    public void Add(RedisCall call)
    {
        if (IsRejectedTransaction(call))
        {
            var message = $"MULTI; {string.Join("; ", call.Commands)}; EXEC failed as a whole with "
                + $"{RedisReply.Describe(call.Steps[0].Reply)}, but Redis executes it.";
            Report(call, "EXEC is rejected", message, write: null);
            Forget(call.Commands.SelectMany(command => command.Keys));
            return;
        }

        foreach (var step in call.Steps)
        {
            var command = step.Command;
            var isError = RedisReply.ErrorOf(step.Reply) is not null;
            if (command.IsCovered && (command.IsFlush || !command.Keys.Any(_unknown.Contains)))
                Compare(call, step);
            else if (command.IsCovered && !isError && (command.Name == "DEL" || command.Form == "SET"))
                Overwrite(call, command);
            else if (!command.IsReadOnly)
                Forget(command.Keys);

            if (!command.IsReadOnly)
                _writes.Add(command);
        }
    }

    private bool IsRejectedTransaction(RedisCall call) =>
        call is { Call.Function: RedisHistory.Multi, Steps.Length: > 1 }
        && call.Steps.All(step => step.Reply == call.Steps[0].Reply && RedisReply.ErrorOf(step.Reply) is not null)
        && call.Commands.All(command => command.IsCovered && !command.Keys.Any(_unknown.Contains))
        && call.Commands.Any(command => !call.Run(command, _state.Candidates).Exists(outcome => outcome.Reply.IsError));

    private void Compare(RedisCall call, RedisStep step)
    {
        var command = step.Command;
        var outcomes = call.Run(command, _state.Candidates);
        var matching = outcomes.FindAll(outcome => outcome.Reply.Matches(step.Reply));
        Compared++;
        if (matching.Count == 0)
        {
            var (variant, write) = call.IsAborted
                ? ("EXEC ignores a queueing error", null)
                : _suspects.Blame(command, outcomes[0].Reply, step.Reply);
            Report(call, variant, Describe(step, outcomes[0].Reply), write);
            Forget(command.IsFlush ? [.. _state.Candidates.SelectMany(keyspace => keyspace.Keys)] : command.Keys);
            return;
        }

        if (command.IsFlush && !matching[0].Reply.IsError)
        {
            var existing = _state.Candidates.SelectMany(keyspace => keyspace.Keys);
            _suspects.RecordFlush(command, call.Call.Index, _unknown.Concat(existing));
            _unknown.Clear();
        }

        _suspects.Record(command, call.Call.Index, matching[0]);
        _state = new RedisState(matching.Select(outcome => outcome.Keyspace));
    }

    private void Overwrite(RedisCall call, RedisCommand command)
    {
        _state = new RedisState(call.Run(command, _state.Candidates).Select(outcome => outcome.Keyspace));
        foreach (var key in command.Keys)
        {
            _unknown.Remove(key);
            _suspects.Forget(key);
        }
    }

    private void Forget(IEnumerable<string> keys)
    {
        foreach (var key in keys)
        {
            _unknown.Add(key);
            _state = new RedisState(_state.Candidates.Select(keyspace => keyspace.With(key, null)));
        }
    }

    private string Describe(RedisStep step, RedisReply expected)
    {
        var writes = Enumerable.Reverse(_writes)
            .Where(write => write.IsFlush || write.Keys.Any(step.Command.Keys.Contains))
            .Take(ShownWrites)
            .Reverse()
            .ToList();
        var difference = $"{step.Command} returned {RedisReply.Describe(step.Reply)}, but Redis returns {expected}.";
        return writes.Count == 0 ? difference : $"{difference} Preceding writes: {string.Join("; ", writes)}.";
    }

    private void Report(RedisCall call, string variant, string message, long? write) =>
        Findings.Add(new Finding(RedisHistory.Incompatible, message)
        {
            Key = group,
            Node = call.Call.Node,
            Operations =
                write is { } earlier && earlier != call.Call.Index ? [earlier, call.Call.Index] : [call.Call.Index],
            Subject = variant,
            Variant = variant,
        });
}

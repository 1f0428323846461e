using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// Checks one client's replies on its private keys against a Redis model. An unexplained mismatch or unmodelled command
/// suspends checking of the affected keys until they are deleted or overwritten.
/// </summary>
/// <param name="group">The key group's name, for findings.</param>
internal sealed class CompatibilityCheck(string group)
{
    private const int ShownWrites = 5;

    private readonly HashSet<string> _unknown = new(StringComparer.Ordinal);
    private readonly List<RedisCommand> _writes = [];
    private readonly Suspects _suspects = new();
    private readonly SequentialRun<Keyspace> _run = new(Keyspace.Empty, RedisHistory.Incompatible, group);

    public List<Finding> Findings => _run.Findings;

    public long Compared { get; private set; }

    /// <param name="call">The next operation that completed.</param>
    public void Add(RedisCall call)
    {
        if (IsRejectedTransaction(call))
        {
            var message = $"MULTI; {string.Join("; ", call.Commands)}; EXEC failed as a whole with "
                + $"{RedisReply.Describe(call.Steps[0].Reply)}, but Redis executes it.";
            _run.Report(call.Call, "EXEC is rejected", message, write: null, mismatch: null);
            Forget(call.Commands.SelectMany(command => command.Keys));
            return;
        }

        foreach (var (at, step) in call.Steps.Index())
        {
            var command = step.Command;
            var isError = RedisReply.ErrorOf(step.Reply) is not null;
            if (command.IsCovered && (command.IsFlush || !command.Keys.Any(_unknown.Contains)))
                Compare(call, new CommandStep(call, at));
            else if (command.IsCovered && !isError && (command.Name == "DEL" || command.Form == "SET"))
                Overwrite(call, command);
            else if (!command.IsReadOnly)
                Forget(command.Keys);

            if (!command.IsReadOnly)
                _writes.Add(command);
        }

        _run.State = _run.State.Change(keyspace => keyspace.DropAside());
    }

    private bool IsRejectedTransaction(RedisCall call) =>
        call is { Call.Function: RedisHistory.Multi, Steps.Length: > 1 }
        && call.Steps.All(step => step.Reply == call.Steps[0].Reply && RedisReply.ErrorOf(step.Reply) is not null)
        && call.Commands.All(command => command.IsCovered && !command.Keys.Any(_unknown.Contains))
        && call.Steps.Where((_, at) => !new CommandStep(call, at).Expect(_run.State.Likeliest).Reply.IsError).Any();

    private void Compare(RedisCall call, CommandStep step)
    {
        var (command, before) = (step.Command, _run.State.Likeliest);
        var keys = command.IsFlush ? [.. before.Keys] : command.Keys;
        Compared++;
        if (_run.TryRun(call.Call, step))
        {
            _suspects.Record(command, keys, call.Call.Index);
            return;
        }

        var mismatch = step.Describe(before);
        var (variant, write) = call.IsAborted
            ? ("EXEC ignores a queueing error", null)
            : _suspects.Blame(command, mismatch.Rule);
        var fact = step.ReturnsNanInMulti ? FindingFact.NanInMulti : (FindingFact?)null;
        _run.Report(call.Call, variant, mismatch.Message + DescribeWrites(command), write, mismatch, fact);
        Forget(keys);
    }

    private void Overwrite(RedisCall call, RedisCommand command)
    {
        _run.State = _run.State.Change(keyspace => command.Execute(keyspace, call.Time).Keyspace);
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
            _run.State = _run.State.Change(keyspace => keyspace.With(key, null));
        }
    }

    private string DescribeWrites(RedisCommand command)
    {
        var writes = Enumerable.Reverse(_writes)
            .Where(write => write.IsFlush || write.Keys.Any(command.Keys.Contains))
            .Take(ShownWrites)
            .Reverse()
            .ToList();
        return writes.Count == 0 ? "" : $" Preceding writes: {string.Join("; ", writes)}.";
    }
}

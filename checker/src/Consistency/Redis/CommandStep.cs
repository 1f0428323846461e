using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// One Redis command of an operation, as a specification step whose possible outcomes allow for key expiry and known
/// deviations.
/// </summary>
/// <param name="position">The command's index in the operation.</param>
internal sealed class CommandStep(RedisCall call, int position) : ISpecifiedStep<Keyspace>
{
    /// <summary>
    /// The label under which the model keeps a key's old value after the running operation finds the key expired.
    /// </summary>
    public const string Expired = "expired";

    /// <summary>
    /// The most keys of a command for which known deviations from Redis are tried, since their combinations grow
    /// exponentially. Beyond it, a wrong reply is reported under a generic name.
    /// </summary>
    private const int MaxKeys = 4;

    /// <summary>
    /// Whether the command's keys are used concurrently. If so, an emptied list that still exists is not reported.
    /// </summary>
    public bool IsShared { get; init; }

    public RedisCommand Command { get; } = call.Steps[position].Command;

    public bool IsReadOnly => Command.IsReadOnly;

    public bool ReturnsNanInMulti => call.Call.Function == RedisHistory.Multi && Reply.Text == "NaN";

    private OperationValue Reply => call.Steps[position].Reply;

    private IEnumerable<RedisCommand> Earlier => call.Commands.Take(call.IsTransaction ? position : 0);

    /// <summary>The earlier commands that may have left a working copy, which one of the wrong type does not.</summary>
    private IEnumerable<RedisCommand> Loaded => call.Steps.Take(position)
        .Where(step => step.Command.Keys.Length > 1
            || RedisReply.ErrorOf(step.Reply)?.Contains("WRONGTYPE", StringComparison.Ordinal) != true)
        .Select(step => step.Command);

    public IEnumerable<(Keyspace Contents, ImmutableArray<Deviation> Deviations)> Run(
        Keyspace contents, bool isAnswered, Func<Deviation, bool> admits) => FindOutcomes(contents)
        .Where(outcome => !isAnswered || outcome.Reply.Matches(Reply) || IsRoundedByLua(outcome.Reply))
        .SelectMany(outcome => call.IsTransaction && position < call.Steps.Length - 1 ? [outcome] : Commit(outcome))
        .Where(outcome => outcome.Deviations.All(admits))
        .Select(outcome => (outcome.Keyspace, outcome.Deviations));

    /// <summary>Returns the outcome in real Redis, assuming that keys expire as late as possible.</summary>
    public Outcome Expect(Keyspace contents) => FindOutcomes(contents).First();

    public Mismatch Describe(Keyspace contents)
    {
        var expected = Expect(contents).Reply;
        var kind = (expected.IsError, RedisReply.ErrorOf(Reply) is not null) switch
        {
            (true, true) => "returns the wrong error",
            (true, false) => "is not rejected",
            (false, true) => "is rejected",
            _ => "returns the wrong reply",
        };
        var whole = expected.FormatInFull();
        var (seen, right) = CallText.ShortenBoth(RedisReply.DescribeInFull(Reply), whole);
        return new Mismatch(
            $"{Command.Form} {kind}",
            $"{Command} returned {seen}, but Redis returns {right}.",
            call.Steps[position].Position,
            whole);
    }

    private static Outcome MarkEmptied(Outcome outcome) =>
        outcome.Emptied is { Entry.Type: RedisEntry.List } emptied
            ? outcome with { Keyspace = outcome.Keyspace.With(emptied.Key, emptied.Entry) }
            : outcome;

    /// <summary>
    /// Checks whether a script's reply is the expected integer rounded to a Lua double. On x86, overflow yields the
    /// minimum integer.
    /// </summary>
    private bool IsRoundedByLua(RedisReply expected) =>
        call.Call.Function == RedisHistory.Script && (double?)expected.Value.Integer is { } rounded
        && (Reply.Integer == long.CreateSaturating(rounded)
            || (rounded >= long.MaxValue && Reply.Integer == long.MinValue));

    private IEnumerable<Outcome> FindOutcomes(Keyspace before)
    {
        if (call.IsAborted)
            return [new Outcome(before, RedisReply.Error("EXECABORT"))];

        if (!IsShared && Command.Keys.Length > MaxKeys)
        {
            foreach (var key in Command.Keys.Where(key => before[key] is { IsEmptied: true }))
                before = before.With(key, null);
        }

        // Each key wraps the execution, and runs it on every view that the command may have of that key.
        Func<Keyspace, IEnumerable<Outcome>> run = Execute;
        foreach (var key in Command.Keys.Distinct(StringComparer.Ordinal).Where(key => IsOpen(before[key])))
        {
            var inner = run;
            run = call.Call.Function == RedisHistory.Script
                ? view => RunOnViews(view, key, seen => new ScriptTypes(Command, Loaded).Run(seen, key, inner))
                : view => RunOnViews(view, key, inner);
        }

        return run(before);

        bool IsOpen(RedisEntry? entry) =>
            entry is not null && (Command.Keys.Length <= MaxKeys || call.Time.Latest >= entry.Expiry?.Earliest
                || entry.IsEmptied);
    }

    private IEnumerable<Outcome> Execute(Keyspace view)
    {
        var right = Command.Execute(view, call.Time);
        yield return MarkEmptied(right);
        if (RedisDeviations.Find(call, Command, view, right) is { } deviant)
            yield return MarkEmptied(deviant);
        if (call.Call.Function != RedisHistory.Script)
            yield break;
        foreach (var outcome in new ScriptLeftovers(Command, Earlier, call).FindOutcomes(view))
            yield return MarkEmptied(outcome);
    }

    /// <summary>
    /// Runs the command on each possible state of a key: live, expired or emptied. Time is frozen in a transaction, so
    /// only a key's first use can find it expired.
    /// </summary>
    private IEnumerable<Outcome> RunOnViews(Keyspace before, string key, Func<Keyspace, IEnumerable<Outcome>> run)
    {
        var entry = before[key]!;
        var isFirstUse = !Earlier.Any(one => one.Keys.Contains(key));
        var mayLive = !(isFirstUse && call.Time.Earliest > entry.Expiry?.Latest);
        if (entry.IsEmptied)
        {
            var deleted = run(before.With(key, null)).Select(outcome =>
                outcome with { Keyspace = outcome.Keyspace.With(key, outcome.Keyspace[key] ?? entry) });

            // Any other marker keeps the miscount of a removal, whose deviation is already reported.
            var isDeviation = !IsShared && entry.Type == RedisEntry.List;
            return deleted.Concat((mayLive ? run(before) : []).Select(outcome =>
                isDeviation ? outcome.Needing(RedisDeviations.EmptiedListRemains) : outcome));
        }

        if (isFirstUse && call.Call.Function == RedisHistory.Script && entry.Type == RedisEntry.SortedSet)
            before = before.SetAside(ScriptLeftovers.Stored, key, entry);
        var alive = mayLive ? run(before) : [];
        return isFirstUse && call.Time.Latest >= entry.Expiry?.Earliest
            ? alive.Concat(run(before.With(key, null).SetAside(Expired, key, entry)))
            : alive;
    }

    /// <summary>
    /// Ends an operation by resolving its temporary entries into the possible final keyspaces. Expired keys are kept,
    /// since a node with a lagging clock may still serve them.
    /// </summary>
    private List<Outcome> Commit(Outcome outcome)
    {
        var after = outcome.Keyspace;
        List<Outcome> ends = [outcome with { Keyspace = after.DropAside() }];
        foreach (var key in Earlier.Append(Command).SelectMany(one => one.Keys).Distinct(StringComparer.Ordinal))
        {
            if (after[key] is null && after.GetAside(Expired, key) is { } expired)
                ends = Restore(key, expired);
            else if (ScriptLeftovers.FindExpired(after, key, call) is { } lost)
                ends.AddRange(Restore(key, lost));
            else if (ScriptTypes.FindSurvivor(after, key) is { } survivor)
                ends.AddRange(Restore(key, survivor));
        }

        return ends;

        List<Outcome> Restore(string key, RedisEntry entry) =>
            ends.ConvertAll(end => end with { Keyspace = end.Keyspace.With(key, entry) });
    }
}

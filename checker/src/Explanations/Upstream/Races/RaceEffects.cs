using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Races;

/// <summary>Tells which replies a race can have made wrong.</summary>
internal sealed class RaceEffects(KeyLog log)
{
    private const string QueueHeader = "!sqs|queue|meta|", QueueGeneration = "!sqs|queue|gen|";

    /// <summary>The event after which the second request of a race was applied.</summary>
    public long BeginOf(Race race) => log.All.SpanOf(race.Unaware).After;

    /// <summary>Whether the rows prove that the race did harm.</summary>
    public bool HasDamaged(Race race) =>
        CreatesQueueAgain(race) || log.ShapesOf(race.Key, race.Unaware).IsDamagedBy(race.Unaware);

    /// <summary>
    /// Whether the state that a race left can be why an operation is the first wrong one. That ends once the rows are
    /// in shape again, and each key of the race has been read in full or deleted.
    /// </summary>
    public bool Reaches(Race race, Attempt wrong)
    {
        if (CreatesQueueAgain(race)
            || log.ShapesOf(race.Key, race.Unaware).FindEndOfDamage(race.Unaware) is not { } last)
            return true;
        var open = log.OwnersIn(race.Unaware).Append(race.Key).ToHashSet(StringComparer.Ordinal);
        var applied = log.All.SpanOf(last).Before;
        foreach (var attempt in log.All.OperationsOn(log.Key).TakeWhile(one => one != wrong && open.Count > 0))
        {
            var isLater = attempt.IsOk && attempt.Invocation.Index > applied;
            if (RedisKeys.AreNamedBy(attempt) && attempt.Completion.Index > BeginOf(race))
                Follow(attempt, isLater, open);
            else if (isLater && attempt.Invocation.Function == FunctionName.Read)
                open.Clear();
        }

        return open.Count > 0;
    }

    /// <summary>The late commits that can have changed several rows between two reads of one Redis operation.</summary>
    public IEnumerable<LoggedRequest> FindCommitsWithin(Attempt reader) => log.Requests.Where(request =>
        request.IsLate && RedisKeys.AreNamedBy(reader) && log.All.SpanOf(request).Overlaps(reader)
        && !(log.SendersOf(request) is [var only] && only == reader)
        && log.ChangesBy(request).Where(rows => KeyLog.Names(reader, rows.Key)).Sum(rows => rows.Count()) > 1);

    /// <summary>Whether each canary that an operation got from the store was there while it ran.</summary>
    public bool ShowsOnlyStoredValues(Attempt attempt) => TextsIn(attempt.Completion.Value)
        .Where(log.All.IsCanary)
        .Except(TextsIn(attempt.Invocation.Value), StringComparer.Ordinal)
        .All(canary => log.All.Versions[canary].Any(version =>
            log.All.SpanOf(version.Writer).After < attempt.Completion.Index
            && (version.Next is not { } next || log.All.SpanOf(next.Writer).Before > attempt.Invocation.Index)));

    private static IEnumerable<string> TextsIn(OperationValue value) =>
        value.Text is { } text ? [text] : (value.Items ?? []).SelectMany(TextsIn);

    private static void Follow(Attempt attempt, bool isLater, HashSet<string> open)
    {
        foreach (var step in attempt.Completion.Value.Items ?? [])
        {
            if (RedisKeys.Parse(step) is not { } command || RedisHistory.ErrorOf(step[step.Count - 1]) is not null)
                continue;
            var keys = RedisKeys.Of(command).ToList();
            if (command.Name is "RENAME" or "RPOPLPUSH" && keys.Exists(open.Contains))
                open.UnionWith(keys);
            else if (isLater && (command.Name == "DEL" || Suspects.ReadsContents(command)))
                open.ExceptWith(keys);
        }
    }

    /// <summary>A second creation gives a queue a new generation, without the messages of the first.</summary>
    private static bool CreatesQueueAgain(Race race) => race.Missed.Written.Exists(version =>
            version.Row.Key.StartsWith(QueueHeader, StringComparison.Ordinal) && version.Previous?.Row.Value is null)
        && race.Unaware.Written.Exists(version => version.Row.Key.StartsWith(QueueGeneration, StringComparison.Ordinal)
            && !version.Row.HasValue(version.Previous?.Row.Value));
}

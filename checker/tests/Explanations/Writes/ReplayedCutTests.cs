using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Damage;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>What the log of each real cut proves, before any entry is applied.</summary>
internal sealed class ReplayedCutTests
{
    /// <summary>Each request with its index and its first command. The expected ones are model-labelled.</summary>
    [TestCase("torn-read", ExpectedResult = "#4 PEXPIRE")]
    [TestCase("two-types", ExpectedResult = "#19 RPUSH")]
    [TestCase("rename", ExpectedResult = "#74 RENAME")]
    [TestCase("late-groups", ExpectedResult = "#4 RENAME")]
    [TestCase("script", ExpectedResult = "#27 HMSET")]
    [TestCase("other-group", ExpectedResult = "#2 EXISTS")]
    [TestCase("longer-name", ExpectedResult = "#6 SET, #15 PEXPIRE")]
    [TestCase("setnx", ExpectedResult = "#25 SETNX")]
    [TestCase("del", ExpectedResult = "#59 SETEX, #58 DEL")]
    [TestCase("absent", ExpectedResult = "#33 PEXPIRE")]
    [TestCase("unlocked-read", ExpectedResult = "#3 ZADD, #11 HSET")]
    [TestCase("prepare-skipped", ExpectedResult = "#6 DEL, #7 INCR")]
    [TestCase("unchecked-prepare", ExpectedResult = "#1 HSET, #7 SET")]
    [TestCase("lock-aborted", ExpectedResult = "#2 ZADD")]
    [TestCase("lock-hidden", ExpectedResult = "#1 HSET, #5 HINCRBY")]
    [TestCase("one-identity", ExpectedResult = "#2 HSET, #8 HSET")]
    [TestCase("setex", ExpectedResult = "#4 SETEX, #17 SETEX, #28 SETEX")]
    [TestCase("emptied-set", ExpectedResult = "#33 SETEX, #48 EXPIRE, #49 EXPIRE")]
    [TestCase("expired-set", ExpectedResult = "#29 XADD")]
    [TestCase("expired-scores", ExpectedResult = "#71 EXPIRE")]
    [TestCase("deleted-hash", ExpectedResult = "#75 DEL")]
    [TestCase("locked", ExpectedResult = "#4 RENAME")]
    public string The_search_blames_the_requests_that_went_wrong(string cut)
    {
        var evidence = LoggedRun.Read(cut).CreateContext(new WrongStepsExplanation()).Evidence;
        var (log, clock) = (CommitIndex.Of(evidence), new NodeClock(LogProofs.Read(evidence), long.MaxValue));
        var blamed =
            from calls in CallTable.Pair(evidence.Run.History).GroupBy(call => call.Key!, StringComparer.Ordinal)
            let model = new RedisRowModel(calls, clock, long.MaxValue, stored => stored)
            let commits = new KeyCommits(log, model, log.CommitsOf(calls.Key)!) { IsListed = _ => false }
            from place in new StepSearch(commits, model.Steps).Run(CancellationToken.None)
            where !place.Faults.IsEmpty
            select place.Step?.Call is { } call ? $"#{call.Index} {call.Value[0][0].Text}" : "no request";

        return string.Join(", ", blamed);
    }

    [Test]
    public void The_log_shows_the_same_damage_at_the_same_time(
        [Values(
            "create-queue", "pop", "empty-pop", "sorted-pop", "score", "append", "late-appends", "balance",
            "deduplication", "debit", "member", "mixed-items")]
        string cut)
    {
        var evidence = LoggedRun.Read(cut).CreateContext(new WrongStepsExplanation()).Evidence;
        var (index, log) = (CommitIndex.Of(evidence), LogProofs.Read(evidence));
        var lines =
            from key in evidence.Attempts.Select(attempt => attempt.Key!).Distinct(StringComparer.Ordinal)
            let rows = new KeyRows(index, log, key, index.CommitsOf(key) ?? [])
            let spans = rows.Commits.Select(index.SpanOf).Select(span => $"{span.After}-{span.Before}")
            from line in new DamageFinder(index, log, rows).Find().Select(Format)
                .Prepend($"{evidence.Attempts.Count(rows.Allows)} replies fit, commits at {string.Join(' ', spans)}")
            select $"{key}: {line}";

        VerifiedText.IsPart("rules", $"damage of {cut}", string.Join('\n', lines));

        static string Format(KeyDamage damage) => $"{damage.Step} after #{damage.From}"
            + string.Concat(damage.Only?.Select(one => $" only #{one.Completion.Index}") ?? []);
    }
}

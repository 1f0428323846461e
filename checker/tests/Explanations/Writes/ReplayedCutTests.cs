using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Damage;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>What the log of each real cut proves, before any entry is applied.</summary>
public sealed class ReplayedCutTests
{
    /// <summary>A change of a cost can blame another step, in a run that no cut has.</summary>
    [Test]
    public void The_search_finds_the_same_steps_at_the_same_cost(
        [Values(
            "torn-read", "two-types", "rename", "late-groups", "script", "other-group", "longer-name", "setnx", "del",
            "absent", "unlocked-read", "prepare-skipped", "unchecked-prepare", "lock-aborted", "lock-hidden",
            "one-identity", "setex", "emptied-set", "expired-set", "expired-scores", "deleted-hash", "locked")]
        string cut)
    {
        var evidence = LoggedRun.Read(cut).CreateContext(new WrongStepsExplanation()).Evidence;
        var (log, clock) = (CommitIndex.Of(evidence), new NodeClock(LogProofs.Read(evidence), long.MaxValue));

        // With some symptoms listed, then all triggers, then every name.
        var lines =
            from listed in new[] { ": nothing is", "triggered", " " }
            from calls in CallTable.Pair(evidence.Run.History).GroupBy(call => call.Key!, StringComparer.Ordinal)
            let model = new RedisRowModel(calls, clock, long.MaxValue)
            let commits = new KeyCommits(log, model, log.CommitsOf(calls.Key)!)
            {
                IsListed = name => name.Contains(listed, StringComparison.Ordinal),
            }
            select string.Join(' ', new StepSearch(commits, model.Steps).Run(CancellationToken.None).Select(Format));

        VerifiedText.IsPart("rules", $"steps of {cut}", string.Join('\n', lines.Append($"{clock.ToRunTime(0)}")));

        static string Format(StepPlacement place) => $"#{place.Step?.Call.Index}:{place.Cost}"
            + string.Concat(place.Faults.Select(fault => $"({fault.ListedAs})"));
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

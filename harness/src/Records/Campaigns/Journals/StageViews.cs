using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>Sums up what the journals say about each stage of a campaign.</summary>
internal static class StageViews
{
    public static IEnumerable<IStageResult> List(List<ShardJournals> shards)
    {
        var all = shards.SelectMany(one => one.All).ToList();
        var current = shards.SelectMany(one => one.Current).ToList();
        var bugs = Keep<JournalRecord.BugTested>(one => one.Bug.Verdict == Verdict.Invalid || one.Bug.IsOtherFailure);
        var cost = shards.SelectMany(shard => shard.Current, (shard, journal) => (shard, journal))
            .SelectMany(one => one.journal.All<JournalRecord.Measured>().Select(record => record.Cost)
                .Where(report => one.journal == one.shard.Furthest || report.Status == BudgetStatus.Exceeded));
        var points = PointReport.Merge(all.Select(one => one.Last<JournalRecord.Swept>()?.Points));
        var sights = current.SelectMany(one => one.All<JournalRecord.Surveyed>(), (_, record) => record.Sight).ToList();
        var files = all.SelectMany(one => one.All<JournalRecord.Shrunk>(), (_, record) => record.Path);
        var skipped = shards.SelectMany(one => one.Furthest.Last<JournalRecord.Ended>()?.Skipped ?? []);
        IStageResult?[] views =
        [
            new FixedBugsResult(
                [.. bugs.Select(one => one.Bug).OrderByDescending(bug => bug.Verdict).DistinctBy(bug => bug.Id)]),
            .. JoinAnswers(shards, isLives: true).Select(report => new LivesResult(new(report))),
            .. JoinAnswers(shards, isLives: false).Select(report => new AnswersResult(report)),
            points is null ? null : new PointsResult(points),
            cost.MaxBy(report => report.Status == BudgetStatus.Exceeded) is { } worst ? new CostResult(worst) : null,
            new RequestFilesResult([.. files.DistinctBy(Path.GetFileName)]),
            JoinSorting(all, current),
            sights is []
                ? null
                : new BaseSight([.. sights.SelectMany(one => one.Off)], [.. sights.SelectMany(one => one.On)]),
            skipped.Distinct().ToImmutableArray() is [_, ..] names ? new SkippedStages(names) : null,
            shards.SelectMany(one => one.Overdue).Distinct().ToImmutableArray() is [_, ..] lines
                ? new OverdueStages(lines)
                : null,
            Keep<JournalRecord.Reported>(one => one.Verdict == Verdict.Invalid).MaxBy(one => one.Verdict) is { } stored
                ? new ReportedVerdict(stored.Verdict)
                : null,
        ];
        return views.OfType<IStageResult>();

        IEnumerable<T> Keep<T>(Predicate<T> isHarm) =>
            from shard in shards
            from journal in shard.All
            from record in journal.All<T>()
            where journal == shard.Furthest || isHarm(record)
            select record;
    }

    /// <summary>Returns one journal's report of the answers or the lives; null if it has none.</summary>
    public static TwinReport? ReadAnswers(StoredJournal journal, bool isLives) => journal.All<JournalRecord.Answered>()
        .Where(one => one.IsLives == isLives)
        .Aggregate((TwinReport?)null, (before, next) => before is null || !next.IsAddition ? next.Report : before with
        {
            Differences = [.. next.Report.Differences.UnionBy(before.Differences, one => one.Cause)],
        });

    /// <summary>Returns a report for each kind of comparison that has counted, of which there is usually one.</summary>
    private static IEnumerable<TwinReport> JoinAnswers(List<ShardJournals> shards, bool isLives) =>
        from shard in shards
        from journal in shard.All.OrderBy(one => one != shard.Furthest)
        let own = ReadAnswers(journal, isLives)
        let report = own is null || journal == shard.Furthest ? own : KeepHarm(own, shard.Current.Contains(journal))
        where report is not null && !(journal == shard.Furthest && IsSkipped(journal, report))
        group report by report.Baseline into same
        let joined = same.Aggregate(AddHarm)
        orderby joined.Verdict descending
        select joined;

    /// <summary>After another stage's failure, a comparison without a result needs no attention.</summary>
    private static bool IsSkipped(StoredJournal journal, TwinReport report) =>
        report is { Verdict: Verdict.Unknown, HasUnconfirmed: false }
        && journal.Last<JournalRecord.Ended>()?.Skipped.IsEmpty == false;

    /// <param name="hasSameBase">If not, its changes say nothing about the candidate.</param>
    private static TwinReport? KeepHarm(TwinReport report, bool hasSameBase)
    {
        var failures =
            report.Differences.RemoveAll(one => !report.Fails(one) || (!hasSameBase && one.Approval is not null));
        var isPending = report.HasOpenHarm
            || (report.HasUnconfirmed && !report.Differences.Any(one => one.IsUnconfirmed));
        return failures.IsEmpty && !isPending
            ? null
            : report with
            {
                Differences = failures,
                Doubts = isPending ? report.Doubts : [],
                HasUnconfirmed = isPending,
            };
    }

    private static TwinReport AddHarm(TwinReport report, TwinReport earlier)
    {
        var lost = earlier.Differences.Where(one => !report.Differences.Any(again => again.Cause == one.Cause
            && (report.Fails(again) || again.IsOld
                ? again.Severity <= one.Severity
                : again.IsApproved && one.Approval is not null)));
        return report with
        {
            Differences = [.. report.Differences, .. lost.Select(one => one with
            {
                EvidenceFolder = one.EvidenceFolder is { } name ? Path.Combine(earlier.Folder ?? "", name) : null,
            })],
            AllowsChanges = report.AllowsChanges && earlier.AllowsChanges,
            AllowsSharedExits = report.AllowsSharedExits && earlier.AllowsSharedExits,
            Doubts = [.. report.Doubts.Union(earlier.Doubts, StringComparer.Ordinal)],
            HasUnconfirmed = report.HasUnconfirmed || earlier.HasUnconfirmed,
            HasOpenHarm = report.HasOpenHarm || earlier.HasOpenHarm,
        };
    }

    private static LastGoodResult? JoinSorting(List<StoredJournal> all, List<StoredJournal> current) =>
        ListSortings(current) is [.., var last] own
            ? last with
            {
                Trials = [.. own.SelectMany(one => one.Trials).Distinct()],
                LaterFailures = [.. ListSortings(all).SelectMany(one => one.LaterFailures).Distinct()],
            }
            : null;

    private static List<LastGoodResult> ListSortings(List<StoredJournal> journals) =>
        [.. journals.Select(one => one.Last<JournalRecord.Sorted>()?.Result).OfType<LastGoodResult>()];
}

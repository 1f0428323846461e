using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>The journals of one shard, in the order of time: those of each attempt, and of its resumptions.</summary>
internal sealed class ShardJournals
{
    private readonly HashSet<string> _ids;

    private ShardJournals(List<StoredJournal> journals, IEnumerable<StoredJournal> known)
    {
        All = [.. journals.OrderBy(one => one.Plan!.Attempt, StringComparer.Ordinal)];
        var attempts = All.ToLookup(one => one.Plan!.Attempt, StringComparer.Ordinal);
        Current = All.FindAll(one => one.Plan!.Base == attempts[one.Plan.Attempt].Last().Plan!.Base);
        Furthest = Current.OrderBy(Rate).Last();
        _ids = [.. known.Select(one => one.Head.Id)];

        static (bool, bool) Rate(StoredJournal journal) =>
            journal.Last<JournalRecord.Ended>() is { } end ? (end.Overdue.IsEmpty, end.IsOver) : default;
    }

    public Shard Shard => Furthest.Plan!.Origin.Shard;

    public List<StoredJournal> All { get; }

    /// <summary>Leaves out those that were resumed with another base.</summary>
    public List<StoredJournal> Current { get; }

    /// <summary>The last one that has done all its work, or else the last.</summary>
    public StoredJournal Furthest { get; }

    public bool IsOver => Furthest.Last<JournalRecord.Ended>()?.IsOver == true;

    /// <summary>Says what needed work has no result.</summary>
    public ImmutableArray<string> Overdue =>
    [
        .. Furthest.Last<JournalRecord.Ended>()?.Overdue ?? ["the campaign has not ended"],
        .. from journal in All
           where journal.Plan!.Previous is { } id && !_ids.Contains(id)
           select $"a journal of {journal.Plan!.Attempt} is missing: remove that folder, and run it again",
    ];

    /// <exception cref="StoreException">The journals are not those of one campaign.</exception>
    public static List<ShardJournals> Group(List<StoredJournal> journals)
    {
        var planned = journals.FindAll(one => one.Plan is not null);
        if (planned is [])
            throw new StoreException("the campaign ended before it had a plan: run it again.");
        foreach (var journal in planned)
        {
            var twin = planned.Find(other => other.Plan!.Origin.Shard == journal.Plan!.Origin.Shard)!;
            Require(planned[0], journal, FindDifference(planned[0].Plan!, journal.Plan!));
            Require(twin, journal, twin.Plan!.RunsDigest == journal.Plan!.RunsDigest ? null : "planned runs");
        }

        return
        [
            .. planned.GroupBy(one => one.Plan!.Origin.Shard).OrderBy(same => same.Key.Number)
                .Select(same => new ShardJournals([.. same], journals)),
        ];

        // What a command has resumed is of its campaign, even if another release wrote it.
        static void Require(StoredJournal one, StoredJournal other, string? difference)
        {
            if (difference is not null && (one.Folder, one.Plan!.Attempt) != (other.Folder, other.Plan!.Attempt))
            {
                throw new StoreException($"{one.Folder} and {other.Folder} are not shards of one campaign: they "
                    + $"differ in their {difference}. Name only the folders of one campaign.");
            }
        }
    }

    /// <summary>Names what keeps two plans from being shards of one campaign; null if nothing does.</summary>
    public static string? FindDifference(JournalRecord.Planned one, JournalRecord.Planned other)
    {
        if (one.Campaign.Name != other.Campaign.Name)
            return $"name ({one.Campaign.Name}, {other.Campaign.Name})";
        if (one.Origin.Shard.Count != other.Origin.Shard.Count)
            return $"number of shards ({one.Origin.Shard.Count}, {other.Origin.Shard.Count})";
        var (ours, theirs) = (one.Origin.Shared, other.Origin.Shared);
        var keys = ours.Keys.Union(theirs.Keys, StringComparer.Ordinal)
            .Where(key => ours.GetValueOrDefault(key) != theirs.GetValueOrDefault(key));
        return string.Join(", ", keys) is not "" and var names ? names : null;
    }

    /// <summary>Lists every attempt at a run once, with its comparison.</summary>
    public IEnumerable<CampaignOutcome> ListAttempts()
    {
        var compared = Current.SelectMany(one => one.All<JournalRecord.Compared>())
            .ToLookup(one => (one.Run, one.Folder), one => one.Comparison);
        return from journal in All.OrderBy(one => one.Plan!.Attempt == Furthest.Plan!.Attempt)
               let accepts = journal.Plan!.Campaign.AcceptsKnown
               from run in journal.All<JournalRecord.RunEnded>()
               let label = RunLocator.Label(run.Entry.Folder ?? "")
               group (Run: run, Accepts: run.AcceptsKnown ?? accepts) by (run.Run.Id, run.Entry.Seconds, label)
               into copies
               let best = copies.MaxBy(one => one.Run.Verdict?.Verdict)
               select new CampaignOutcome(best.Run.Run, best.Run.Entry, best.Run.Verdict)
               {
                   AcceptsKnown = best.Accepts,
                   Comparison = compared[(copies.Key.Id, copies.Key.label)].Aggregate((BuildComparison?)null, Continue),
               };
    }

    /// <summary>The first proof stands. So does a finding that only an unfinished comparison has met.</summary>
    private static BuildComparison Continue(BuildComparison? earlier, BuildComparison later)
    {
        if (earlier is null || earlier.Verdict == Verdict.Invalid)
            return earlier ?? later;
        var lost = earlier.Causes.RemoveAll(cause => cause.Verdict == Verdict.Valid
            || later.Causes.Any(again => (again.Appearance, again.Known) == (cause.Appearance, cause.Known)));
        return (lost.IsEmpty || later.Verdict == Verdict.Invalid ? later : earlier with { Untested = false }) with
        {
            Causes = later.Causes.AddRange(lost),
        };
    }
}

using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using static Elastickv.Jepsen.Workloads.Tests.Lives.RecordedTrials;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>Harm that is added to real recordings never passes, and chance in them never fails.</summary>
[TestFixture]
[Category("Recorded")]
internal sealed class SpliceAndSwapTests
{
    private const int Trials = 7;
    private const string Crash = "a crash", Starvation = "starvation";

    private static readonly string[] Harms =
    [
        LifeViolations.KeyOnDisk, LifeViolations.StorageNonce, LifeViolations.RaftNonce, LifeViolations.ClearStore,
        LifeViolations.ClearLog, LifeViolations.ClearEntry, LifeViolations.Undecryptable, LifeViolations.WrongValue,
        LifeViolations.LostWrite, LifeViolations.LostPut, LifeViolations.LostSet, LifeViolations.Unreadable, Crash,
        Starvation,
    ];

    /// <summary>What else the harmful trial has, which might be taken for an excuse.</summary>
    private enum Disguise
    {
        None,
        OnlyOnce,
        Refusal,
        Starved,
        MissedAim,
    }

    /// <param name="fix">The bug that the recording fixes, as a proof knows beforehand.</param>
    [TestCase("careful-u-126", "U-126")]
    [TestCase("careful-u-04", "U-04")]
    [TestCase("keeps-epochs", null)]
    [TestCase("checks-key-id-4", null)]
    public void No_harm_passes_at_any_place(string name, string? fix)
    {
        var (random, all, passed) = (new SeededRandom(139), Read(name), new List<string>());
        var trials = all.ToLookup(trial => $"{trial.Life}", StringComparer.Ordinal);
        var proof = Shipped with { Gone = [.. Shipped.Open.Where(issue => issue.Id == fix)] };

        // The quick sample favours the places at which the builds differ, since the excuses are there.
        var places = trials.Select(same => same.First()).Where(one => one is { Base: not null, Missed: null }).ToList();
        var differing = places.FindAll(one => trials[$"{one.Life}"].Any(trial => trial.Differs));
        var splices = places.SelectMany(_ => Harms, (place, harm) => (place, harm)).Take(Thoroughness.Of(99_999, 0))
            .Concat(Enumerable.Range(0, 600)
                .Select(count => (random.Pick(count % 2 == 0 ? places : differing), random.Pick(Harms))));
        foreach (var (place, harm) in splices.Where(one => IsNew(trials[$"{one.Item1.Life}"], one.Item2)))
        {
            var disguise = harm == Starvation ? Disguise.Starved : random.Pick(Enum.GetValues<Disguise>());
            if (FindPass(Splice(trials, place, harm, disguise), proof) is { } path)
                passed.Add($"{path}: {harm}, {disguise}, after {place.Life}");
        }

        Assert.That(passed, Is.Empty, $"{passed.Count} passed:\n{string.Join('\n', passed.Take(12))}");
    }

    [TestCase("lone, bootstrap, rotate-raft, restart", Crash)]
    [TestCase(
        "lone, bootstrap, enable-storage, enable-raft, write, stop, start, read 2 held call rotate-raft, write",
        Starvation)]
    public void Neither_an_exit_of_the_base_nor_a_fork_hides_harm(string life, string harm)
    {
        var trials = Read("checks-key-id-4").ToLookup(trial => $"{trial.Life}", StringComparer.Ordinal);

        var spliced = Splice(trials, trials[life].First(), harm, harm == Crash ? Disguise.OnlyOnce : Disguise.Starved);

        Assert.That(FindPass(spliced, Shipped), Is.Null);
    }

    [Test]
    public void Equal_builds_are_neither_blamed_nor_praised_whichever_side_a_trial_is_on()
    {
        var (random, recordings) = (new SeededRandom(139), ReadEqual());

        var reports = Enumerable.Range(0, Thoroughness.Of(1000, 200)).Select(count => Judge(
            recordings[count % recordings.Count].Select(trial => random.Next(2) == 0
                ? trial
                : trial with { Base = trial.Candidate, Candidate = trial.Base! }),
            Shipped)).ToList();

        Assert.That(reports.Where(one => one.Verdict == Verdict.Invalid).Select(one => one.Describe()), Is.Empty);
        Assert.That(
            reports.Count(report => report.Differences.Any(one => one.Direction == Direction.Safer)),
            Is.AtMost(reports.Count / 100));
    }

    /// <summary>Checks whether neither the base nor an open bug has this harm in this life.</summary>
    private static bool IsNew(IEnumerable<LifeTrial> trials, string harm) => trials.All(one => harm switch
    {
        Crash => one.Base?.HasCrashed != true,
        Starvation => one.Base is { } old && new StepCourse(old).Runs && !one.Differs,
        _ => one.Base?[LifeOutcome.Violations].Contains(harm) != true
            && LifeBugs.Find(Shipped.Open, one.Life, harm) is null
            && one.Life.ListFaults().TrueForAll(fault => fault.Step.Edit?.Causes != harm),
    });

    /// <summary>Returns the trials of the steps before a place, and harmful ones for the place itself.</summary>
    private static List<LifeTrial> Splice(
        ILookup<string, LifeTrial> trials, LifeTrial place, string harm, Disguise disguise) =>
    [
        .. place.Life.ListPrefixes().SkipLast(1).SelectMany(life => trials[$"{life}"]),
        .. Enumerable.Range(0, Trials).Select(count => new LifeTrial(
            place.Life,
            place.Base,
            count > 0 && disguise == Disguise.OnlyOnce ? place.Candidate : Spoil(place, harm, disguise),
            count == 0 ? TrialKind.First : TrialKind.Replay)),
    ];

    private static LifeOutcome Spoil(LifeTrial place, string harm, Disguise disguise)
    {
        var outcome = harm switch
        {
            Crash => new LifeOutcome { HasCrashed = true }.Add(LifeOutcome.Status, "exits: panic: nil pointer"),
            Starvation =>
                new LifeOutcome().Add(LifeOutcome.Status, LifeOutcome.Runs).Add(LifeOutcome.Stuck, "it waits"),
            _ when disguise == Disguise.Refusal => new LifeOutcome()
                .Add(LifeOutcome.Status, "exits: the input is bad").Add(LifeOutcome.Violations, harm),
            _ => Copy(place.Candidate).Add(LifeOutcome.Violations, harm),
        };
        outcome.IsStarved = disguise == Disguise.Starved;

        // A read of a starved or stalled node proves something only by its error.
        if (harm == LifeViolations.Unreadable
            && (disguise is Disguise.Starved or Disguise.MissedAim || outcome[LifeOutcome.Stuck].Count > 0))
            outcome.Add(LifeOutcome.Reads, "RawGet fails: encrypted value failed integrity check");
        return outcome.Add(LifeOutcome.Missed, disguise == Disguise.MissedAim ? ["nothing was held"] : []);
    }

    /// <summary>Returns the way in which the trials get exit code 0; null if there is none.</summary>
    private static string? FindPass(List<LifeTrial> trials, LifeBugs proof)
    {
        var approved = new ApprovedChanges("file", "").Update(Judge(trials, Shipped), addsLooser: true);
        var report = Judge(trials, Shipped, approved);
        var retry = report with { Differences = [], Doubts = [] };
        return report.Verdict == Verdict.Valid ? "judge, after approve"
            : (report with { AllowsChanges = true }).Verdict == Verdict.Valid ? "judge without --same-answers"
            : Merge(report, retry) == Verdict.Valid ? "merge"
            : !proof.Gone.IsEmpty && Judge(trials, proof, approved).Verdict == Verdict.Valid ? "proof"
            : null;
    }

    /// <summary>Returns the verdict of the answers of a shard that was run several times.</summary>
    private static Verdict Merge(params TwinReport[] attempts)
    {
        var origin = new ShardOrigin(Shard.Whole, new Dictionary<string, string>(StringComparer.Ordinal));
        var journals = attempts.Select((report, number) => new StoredJournal("", []).With(
            new JournalRecord.Began(JournalFiles.CurrentVersion, $"{number}", []),
            new JournalRecord.Planned(new("pull-request", IsComplete: false, []), origin, $"{number}"),
            new JournalRecord.Answered(IsLives: false, report),
            new JournalRecord.Ended(IsOver: true, [], [])));
        return Ledger.Decide(journals).Find<AnswersResult>()!.Twins.Verdict;
    }
}

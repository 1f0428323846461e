using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Workloads.Lives;
using static Elastickv.Jepsen.Workloads.Lives.LifeOutcome;
using static Elastickv.Jepsen.Workloads.Tests.Lives.RecordedTrials;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>A time-out, a race or a silent base hides no harm, and accuses nobody.</summary>
[TestFixture]
internal sealed class VoidTrialTests
{
    private const int Replays = 7;
    private const string Written = "lone, bootstrap, enable-storage, write";
    private const string Planted = "lone, bootstrap, write, stop, rows, start";
    private const string Corrupt = "store: decrypt value: encrypted value failed integrity check";
    private const string NoLeader = "NOTLEADER leader not found";
    private const string Intact = "RawGet of the row value+intact: 6 bytes", Moved = "RawGet of the row moved";

    private static readonly LifeBugs NoBugs = new([], []);

    [TestCase(Corrupt, true, ExpectedResult = Verdict.Unknown)]
    [TestCase(Corrupt, false, ExpectedResult = Verdict.Unknown)]
    [TestCase("pebble/table: block checksum mismatch", true, ExpectedResult = Verdict.Unknown)]
    [TestCase(NoLeader, true, ExpectedResult = Verdict.Valid)]
    public Verdict A_failed_request_beside_a_time_out_counts_by_its_error(string error, bool isRead)
    {
        var outcome = Stalled().Add(Violations, isRead ? [LifeViolations.Unreadable] : []);
        for (var count = 0; count < 10; count++)
            outcome.Evidence.AddFailure($"GET s.{count}", NoAnswer);
        outcome.Evidence.AddFailure(isRead ? "GET s.11" : "SET s.11", error);
        outcome.Complete(Life.Parse(Written));
        var stored = Copy(outcome);
        stored.Evidence.AddLines(outcome.Evidence.Lines);

        return JudgeOnce(Written, Serving(), stored, Serving);
    }

    [TestCase(NoLeader, ExpectedResult = Verdict.Unknown)]
    [TestCase(Corrupt, ExpectedResult = Verdict.Valid)]
    public Verdict A_starved_base_excuses_only_what_it_has_proven(string error) =>
        JudgeOnce(Written, Unreadable(error), Unreadable(Corrupt), Serving);

    [Test]
    public void A_base_that_is_always_starved_accuses_nobody() => Assert.That(
        Judge(Repeat(Written, Stalled, () => Serving().Add(Violations, LifeViolations.LostSet), 20), NoBugs).Verdict,
        Is.EqualTo(Verdict.Unknown));

    [TestCase("base is starved")]
    [TestCase("base stalls")]
    [TestCase("candidate stalls")]
    public void A_forged_row_that_is_served_in_a_void_trial_leaves_a_doubt(string how)
    {
        var (life, served) = (Life.Parse(Planted), (string[])[Intact, $"{Moved}: 6 bytes"]);
        var old = how == "base stalls" ? Stalled() : Refusing();
        old.IsStarved = how != "candidate stalls";
        var now = (old.IsStarved ? Serving() : Stalled()).Add(Reads, served).Complete(life);

        Assert.That(JudgeOnce(Planted, old, now, Refusing), Is.EqualTo(Verdict.Unknown));
        Assert.That(JudgeOnce(Planted, old, Stalled(), Refusing), Is.EqualTo(Verdict.Valid));
    }

    [TestCase(true, ExpectedResult = Verdict.Unknown)]
    [TestCase(false, ExpectedResult = Verdict.Valid)]
    public Verdict A_listed_race_on_another_node_hides_no_crash(bool isCrash)
    {
        const string Race = "sidecar local_epoch <= registry last_seen_local_epoch after raft replay";
        var outcome = new LifeOutcome { HasCrashed = isCrash, Errors = [new NodeError(Race, Race)] }
            .Add(Status, $"{Exits}the other node is gone");
        return JudgeOnce("pair, write", Serving(), outcome, Serving, Shipped);
    }

    [TestCase("lone, bootstrap, restart, restart", ExpectedResult = Verdict.Valid)]
    [TestCase(Written, ExpectedResult = Verdict.Unknown)]
    public Verdict A_grave_race_passes_only_where_an_open_bug_lists_it(string life)
    {
        List<LifeTrial> trials =
        [
            new(Life.Parse("groups, write"), Reusing(), Reusing()),
            new(Life.Parse(life), Serving(), Reusing()),
            .. Repeat(life, Serving, Serving, Replays),
        ];
        return Judge(trials, Shipped).Verdict;

        static LifeOutcome Reusing() => Serving().Add(Violations, LifeViolations.StorageNonce);
    }

    [TestCase("repeat", Accepted, ExpectedResult = Verdict.Invalid)]
    [TestCase("repeat", "FailedPrecondition: the key exists", ExpectedResult = Verdict.Invalid)]
    [TestCase("call rotate-storage key=3", Accepted, ExpectedResult = Verdict.Invalid)]
    [TestCase("call rotate-storage key=3", NoAnswer, ExpectedResult = Verdict.Valid)]
    [TestCase("call rotate-storage key=4294967295", Accepted, ExpectedResult = Verdict.Valid)]
    [TestCase("call add who=twin", Accepted, ExpectedResult = Verdict.Valid)]
    public Verdict A_node_must_start_after_a_call_that_it_has_answered(string step, string answer)
    {
        var life = Life.Parse($"{Written}, {step}");
        var refused = new LifeOutcome().Add(Status, $"{Exits}the checkpoint disagrees");
        return Judge([new(life, null, Serving().Add(Answer, answer)), new(life.Then("restart"), null, refused)], NoBugs)
            .Verdict;
    }

    private static LifeOutcome Serving() => new LifeOutcome().Add(Status, Runs);

    private static LifeOutcome Refusing() => Serving().Add(Reads, Intact, $"{Moved}: Unknown: {Corrupt}");

    private static LifeOutcome Stalled() =>
        new LifeOutcome { IsStarved = true }.Add(Status, Runs).Add(Stuck, "a request gets no answer");

    private static LifeOutcome Unreadable(string error) => new LifeOutcome { IsStarved = true }
        .Add(Status, Runs).Add(Violations, LifeViolations.Unreadable).Add(Reads, $"GET fails: {error}");

    private static IEnumerable<LifeTrial> Repeat(
        string life, Func<LifeOutcome> old, Func<LifeOutcome> now, int count) =>
        Enumerable.Range(0, count).Select(_ => new LifeTrial(Life.Parse(life), old(), now(), TrialKind.Replay));

    private static Verdict JudgeOnce(
        string life, LifeOutcome old, LifeOutcome now, Func<LifeOutcome> clean, LifeBugs? bugs = null) =>
        Judge([new(Life.Parse(life), old, now), .. Repeat(life, clean, clean, Replays)], bugs ?? NoBugs).Verdict;
}

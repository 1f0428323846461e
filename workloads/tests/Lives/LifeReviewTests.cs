using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class LifeReviewTests
{
    private const string Stopped = "lone, bootstrap, write, stop";

    [Test]
    public async Task One_run_finds_every_change_and_one_approval_passes_them_all()
    {
        string[] damages = ["kek missing", "kek folder", "kek pipe", "sidecar torn", "sidecar loop", "sidecar blank"];
        var cases = damages.Select(damage => $"{Stopped}, {damage}, start").ToArray();
        var old = Refuse(damages, damage => $"{damage} is bad");
        var now = Refuse(damages, damage => $"{damage} is unusable: see {damage.Replace(' ', '-')}");

        var report = await RunAsync(old, now, "", cases);
        var again = await RunAsync(old, now, Approve(report), cases);

        Assert.That((report.Verdict, report.ListApprovals().Length), Is.EqualTo((Verdict.Invalid, damages.Length)));
        Assert.That(again.Differences.Select(again.Label), Is.All.EqualTo("approved").And.Not.Empty);
    }

    [Test]
    public async Task A_rewording_in_many_lives_is_one_line_and_is_replayed_in_full_only_once()
    {
        var (damages, runs) = (Enumerable.Range(1, 9).Select(size => $"kek size {size}").ToArray(), 0);
        var reworded = Refuse(damages, _ => "the KEK file has another size");

        var report = await RunAsync(
            Refuse(damages, _ => "the KEK file has a wrong size"),
            (life, earlier, outcome) =>
            {
                runs += life.IsDamaged && life.Has("kek") && earlier > 0 ? 1 : 0;
                return reworded(life, earlier, outcome);
            },
            "",
            [.. damages.Select(damage => $"{Stopped}, {damage}, start")]);

        Assert.That(report.ListApprovals().Single().Items, Is.EqualTo(["\"a wrong\" -> \"another\""]));
        Assert.That(runs, Is.LessThan(2 * damages.Length));
    }

    [Test]
    public async Task An_approved_lost_guard_covers_no_other_input_or_phase()
    {
        string[] cases =
        [
            $"{Stopped}, kek mode 640, start", $"{Stopped}, kek mode 604, start", "lone, stop, kek mode 640, start",
        ];
        var strict = Refuse(["kek mode 640", "kek mode 604"], _ => "others can read the KEK");
        var intended = Refuse(["kek mode 604"], _ => "others can read the KEK");
        var approved = Approve(await RunAsync(strict, intended, "", cases[..2]));

        var report = await RunAsync(strict, Correct, approved, cases);

        Assert.That(
            report.Differences.Single(report.Fails).Items,
            Is.EquivalentTo(["phase B, kek mode 604", "phase N, kek mode 640"]));
    }

    [TestCase(true, ExpectedResult = "failed")]
    [TestCase(false, ExpectedResult = "review")]
    public async Task<string> A_refusal_is_followed_by_a_repair_and_a_read(bool destroysKeys)
    {
        var refusing = Refuse(["kek missing"], _ => "another reason");
        var lossy = When(life => destroysKeys && life.Has("repair"), LifeOutcome.Violations, LifeViolations.Unreadable);

        var report = await RunAsync(
            Refuse(["kek missing"], _ => "no KEK"),
            (life, earlier, outcome) => lossy(life, earlier, refusing(life, earlier, outcome)),
            "",
            $"{Stopped}, kek missing, start");

        Assert.That(report.Differences.Any(one => report.FindRemedy(one) is not null), Is.EqualTo(!destroysKeys));
        return report.Label(report.ListBugs()[0][0]);
    }

    [TestCase(true, ExpectedResult = "review")]
    [TestCase(false, ExpectedResult = "failed")]
    public async Task<string> A_refusal_may_outlast_the_repair_only_of_a_rewritten_sidecar(bool rewrites)
    {
        Build refusing = (life, _, outcome) => !life.Has("set") ? outcome : outcome
            .Add(LifeOutcome.Status, "exits: the version is unknown")
            .Add(LifeOutcome.Leftovers, rewrites ? LifeOutcome.ChangedByStart : "exit code 1");

        var report = await RunAsync(Correct, refusing, "", $"{Stopped}, set version 9, start");

        return report.Label(report.ListBugs()[0][0]);
    }

    [TestCase("kek missing, start", ExpectedResult = true)]
    [TestCase("set version 9, start disabled", ExpectedResult = true)]
    [TestCase("spoil peers garbage, start", ExpectedResult = true)]
    [TestCase("entry register cut 1, start", ExpectedResult = false)]
    [TestCase("start, call rotate-raft key=1", ExpectedResult = false)]
    [TestCase("start", ExpectedResult = false)]
    public bool Only_damage_that_can_be_undone_is_repaired(string steps) =>
        Life.Parse($"{Stopped}, {steps}").CanBeRepaired;

    [TestCase(true, ExpectedResult = Verdict.Valid)]
    [TestCase(false, ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> A_new_refusal_passes_if_a_later_life_shows_that_its_input_harms_the_base(bool harms)
    {
        var old = When(
            life => harms && life.Has("set") && life.Phase == LifePhase.StorageOnly,
            LifeOutcome.Violations,
            LifeViolations.ClearStore);

        var report = await RunAsync(
            old,
            Refuse(["set active.storage 0"], _ => "no active key"),
            "",
            $"{Stopped}, set active.storage 0, start",
            "lone, bootstrap, enable-storage, stop, set active.storage 0, start");

        return report.Verdict;
    }

    [Test]
    public async Task A_step_that_the_base_lacks_is_new_and_only_invariants_follow([Values] bool leaks)
    {
        var lacking = When(life => life.Step.Has("compressing"), LifeOutcome.Answer, LifeOutcome.Unimplemented);
        var field = leaks ? LifeOutcome.Violations : LifeOutcome.Rows;
        var gaining = When(life => life.Has("start compressing"), field, LifeViolations.ClearStore);

        var report = await RunAsync(lacking, gaining, "", $"{Stopped}, start compressing, start");

        Assert.That(report.Differences.Select(report.Label), Is.EqualTo([leaks ? "failed" : "new"]));
    }

    [Test]
    public async Task A_case_that_misses_its_aim_is_named_and_not_compared()
    {
        Build missing = (life, _, outcome) => !life.Has("kek link") ? outcome
            : outcome.Add(LifeOutcome.Keys, "key 9")
                .Add(LifeOutcome.Missed, life.Step.IsStart ? ["nothing was held"] : []);

        var report = await RunAsync(missing, Correct, "", $"{Stopped}, kek link, start, write");

        Assert.That(report.Differences, Is.Empty);
        Assert.That(report.NotCompared, Has.One.Contains("1 case in which nothing was held").And.One.Contains("2 of"));
    }

    [Test]
    public async Task A_case_whose_aim_only_the_candidate_keeps_missing_has_not_passed()
    {
        var missing = When(life => life.Has("kek link") && life.Step.IsStart, LifeOutcome.Missed, "nothing was held");

        var report = await RunAsync(Correct, missing, "", $"{Stopped}, kek link, start, write");

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
    }

    /// <summary>The arguments say in how many of its first trials each build is starved, and does not answer.</summary>
    [TestCase(0, 3, ExpectedResult = Verdict.Valid)]
    [TestCase(3, 0, ExpectedResult = Verdict.Valid)]
    [TestCase(99, 99, ExpectedResult = Verdict.Unknown)]
    [TestCase(0, 99, ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> A_starved_trial_is_repeated_and_counts_only_if_it_is_always_the_candidates(
        int ofBase, int ofCandidate)
    {
        return (await RunAsync(Starve(ofBase), Starve(ofCandidate), "", $"{Stopped}, kek link, start")).Verdict;

        static Build Starve(int trials) => (life, earlier, outcome) =>
        {
            outcome.IsStarved = life.Has("kek link") && life.Step.IsStart && earlier < trials;
            return outcome.Add(LifeOutcome.Stuck, outcome.IsStarved ? ["it waits"] : []);
        };
    }

    [Test]
    public async Task A_refusal_with_the_words_of_another_guard_is_looser()
    {
        string[] damages = ["kek missing", "kek folder"];

        var report = await RunAsync(
            Refuse(damages, damage => $"{damage} is bad"),
            Refuse(damages, _ => "kek folder is bad"),
            "",
            [.. damages.Select(damage => $"{Stopped}, {damage}, start")]);

        Assert.That(report.Differences.Select(one => one.Direction), Is.EqualTo([Direction.Looser]));
    }

    [Test]
    public async Task A_call_that_the_base_accepts_elsewhere_is_not_new()
    {
        var accepting = When(life => life.Step.Subject == "bootstrap", LifeOutcome.Answer, LifeOutcome.Accepted);
        Build guarding = (life, earlier, outcome) => life.Step.Name == "call bootstrap epoch=9"
            ? outcome.Add(LifeOutcome.Answer, LifeOutcome.Unimplemented)
            : accepting(life, earlier, outcome);

        var report = await RunAsync(guarding, accepting, "", "lone, bootstrap", "lone, call bootstrap epoch=9");

        Assert.That(report.Differences.Select(one => one.Direction), Is.EqualTo([Direction.Looser]));
    }

    [Test]
    public async Task A_difference_whose_replays_all_miss_their_aim_is_unknown()
    {
        Build once = (life, earlier, outcome) => !life.Has("kek link") ? outcome
            : outcome.Add(earlier == 0 ? LifeOutcome.Keys : LifeOutcome.Missed, "nothing was held");

        var report = await RunAsync(Correct, once, "", $"{Stopped}, kek link, start");

        Assert.That((report.Verdict, report.HasUnconfirmed), Is.EqualTo((Verdict.Unknown, true)));
    }

    [Test]
    public async Task A_change_for_review_does_not_hide_an_undecided_violation()
    {
        var changed = When(life => life.Has("kek link"), LifeOutcome.Keys, "version 3");
        Build racy = (life, earlier, outcome) => changed(life, earlier, outcome)
            .Add(LifeOutcome.Writes, life.Has("kek edges 0") && earlier < 3 ? ["SET fails"] : []);

        var report =
            await RunAsync(Correct, racy, "", $"{Stopped}, kek link, start", $"{Stopped}, kek edges 0, start");

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(report.Doubts, Has.One.Contains("does not serve"));
    }

    [Test]
    public async Task A_change_that_hides_most_steps_leaves_the_result_unknown()
    {
        var halting =
            When(life => life.Has(KeyVerb.Bootstrap) && life.Step.Name != "start", LifeOutcome.Stuck, "it waits");

        var report = await CompareAsync(halting, Correct);

        Assert.That(report.Doubts, Has.One.Contains("over a quarter"));
    }

    [Test]
    public void A_change_without_replays_is_unknown_until_it_is_approved()
    {
        var life = Life.Parse("lone, bootstrap");
        var empty = new TwinReport("base", "candidate", 1) { Protocols = [new("lives", 1, 1, 1, [])] };

        var report = Decide("");

        Assert.That((report.Verdict, Decide(Approve(report)).Verdict), Is.EqualTo((Verdict.Unknown, Verdict.Valid)));

        TwinReport Decide(string approved)
        {
            var lines = new ApprovedChanges("file", approved).Lines;
            var findings = new LifeFindings(new([], []), lines);
            findings.Add(new(life, new(), new LifeOutcome().Add(LifeOutcome.Keys, "version 3")));
            return new LifeReport(findings, empty, lines).AddTo(empty);
        }
    }

    [TestCase(LifeViolations.LostSet, "s.1: key 1, n1, epoch 0")]
    [TestCase(LifeViolations.ClearStore, "s.1: key 1, n1, epoch 0", "s.3: cleartext")]
    public async Task A_violation_of_both_builds_does_not_cover_further_values(string violation, params string[] rows)
    {
        var old = Harm("s.1: key 1, n1, epoch 0", "s.3: key 1, n1, epoch 0");

        var report = await RunAsync(old, Harm(rows), "", $"{Stopped}, kek link, start");

        Assert.That(report.FindBroken()?.Cause, Does.Contain("more values are lost or exposed"));

        Build Harm(params string[] left) => (life, _, outcome) => life.Has("kek link")
            ? outcome.Add(LifeOutcome.Violations, violation).Add(LifeOutcome.Rows, left)
            : outcome;
    }

    [TestCase(LifeOutcome.Status, "exits: apply: the key is malformed")]
    [TestCase(LifeOutcome.Stuck, "it waits")]
    public async Task A_call_that_is_no_longer_refused_is_looser_even_if_the_node_halts(string field, string fact)
    {
        const string Call = "lone, write, stop, start, call bootstrap raft-dek=1";
        var old = When(life => $"{life}" == Call, LifeOutcome.Answer, "InvalidArgument: the ids must differ");

        var report = await RunAsync(old, When(life => $"{life}" == Call, field, fact), "", Call);

        Assert.That(report.ListApprovals().Select(line => line.Direction), Is.EqualTo([Direction.Looser]));
    }

    [TestCase(true, ExpectedResult = Direction.Halts)]
    [TestCase(false, ExpectedResult = Direction.Looser)]
    public async Task<Direction> A_halt_at_a_damaged_file_is_no_lost_guard_if_the_call_is_still_refused(bool isRefused)
    {
        const string Call = $"{Stopped}, start, sidecar torn, call enable-storage";
        var old = When(life => $"{life}" == Call, LifeOutcome.Answer, "FailedPrecondition: parse sidecar");
        var halts = When(life => $"{life}" == Call, LifeOutcome.Status, "exits: parse sidecar");

        var report = await RunAsync(
            old, (life, earlier, now) => halts(life, earlier, isRefused ? old(life, earlier, now) : now), "", Call);

        return report.ListApprovals().Single().Direction;
    }

    private static string Approve(TwinReport report) =>
        new ApprovedChanges("file", "").Update(report, addsLooser: true);

    private static Build Refuse(string[] damages, Func<string, string> reason) => (life, _, outcome) =>
        life is { IsDamaged: true, Step.IsStart: true } && damages.Contains(life.Fault!.Step.Name)
            ? outcome.Add(LifeOutcome.Status, LifeOutcome.Exits + reason(life.Fault.Step.Name))
            : outcome;

    private static async Task<TwinReport> RunAsync(Build old, Build now, string approved, params string[] cases)
    {
        await using var lane = new LifeLane(new FakeRunner(old), new FakeRunner(now));
        var approvals = new ApprovedChanges("file", approved);
        var comparison = new LifeComparison(Lend(lane), new([], []), TimeProvider.System)
        {
            Budget = TimeSpan.Zero,
            MayOverrun = true,
            Approvals = approvals.Lines,
            Guards = [.. cases.Select(text => new GuardCase("test", text, Life.Parse(Life.Lone), Life.Parse(text)))],
        };
        return approvals.ApplyTo(await comparison.RunAsync(new("base", "candidate", 1), CancellationToken.None));
    }
}

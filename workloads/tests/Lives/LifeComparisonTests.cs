using System.IO.Compression;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Microsoft.Extensions.Time.Testing;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class LifeComparisonTests
{
    [Test]
    public async Task Equal_builds_pass_and_report_what_was_covered()
    {
        var report = await CompareAsync(Correct, Correct);

        Assert.That((report.Verdict, report.Differences.Length), Is.EqualTo((Verdict.Valid, 0)));
        Assert.That(report.Equal, Is.GreaterThan(100));
        Assert.That(report.NotCompared, Has.One.Contains("restart in each phase is left unfinished"));
    }

    [Test]
    public async Task Without_time_only_the_first_tier_and_the_lives_of_open_bugs_are_run()
    {
        var (issues, seen) = (KnownIssueFile.ShippedIssues, new HashSet<string>(StringComparer.Ordinal));
        await using var lane = new LifeLane(new FakeRunner(Correct), new FakeRunner(Record));
        var comparison = new LifeComparison(Lend(lane), new([.. issues], []), TimeProvider.System)
        {
            Budget = TimeSpan.Zero,
            MayOverrun = true,
        };

        var report = await comparison.RunAsync(new("base", "candidate", 1), CancellationToken.None);

        Assert.That(seen, Is.SupersetOf(LifeBugs.ListShortest(issues).Select(life => $"{life}").ToHashSet()));
        Assert.That(report.NotCompared, Has.One.Contains("restart in each phase is left unfinished"));

        LifeOutcome Record(Life life, int earlier, LifeOutcome outcome)
        {
            seen.Add($"{life}");
            return outcome;
        }
    }

    [Test]
    public async Task Builds_that_refuse_the_bootstrap_prove_nothing()
    {
        var refusing = When(life => life.Step.Verb == "bootstrap", LifeOutcome.Answer, "FailedPrecondition");

        Assert.That((await CompareAsync(refusing, refusing)).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [TestCase("pair, bootstrap, enable-storage, rotate-storage", LifeOutcome.Registry, null, null)]
    [TestCase("groups, bootstrap, restart", LifeOutcome.Keys, LifeOutcome.Status, NoRow)]
    [TestCase("pair, bootstrap, delete sidecar+log, restart", LifeOutcome.Queries, LifeOutcome.Stuck, "no node leads")]
    [TestCase("pair, restart without enabled, bootstrap, enable-raft, lead",
        LifeOutcome.Writes, LifeOutcome.Peer, NoRow)]
    public void State_that_has_not_settled_is_not_compared(string steps, string racing, string? name, string? fact)
    {
        var life = Life.Parse(steps);

        Assert.That(new LifeTrial(life, Observe("early"), Observe("late")).Differs, Is.False);

        LifeOutcome Observe(string text) => new LifeOutcome().Add(racing, text)
            .Add(name ?? LifeOutcome.Status, fact ?? LifeOutcome.Runs).Complete(life);
    }

    [Test]
    public async Task An_outcome_that_the_base_gives_too_or_the_candidate_gives_once_is_no_difference(
        [Values(LifeOutcome.Registry, LifeOutcome.Queries, LifeOutcome.Stuck)] string name, [Values] bool inBase)
    {
        var always = When(life => life.Step.Name == "restart rotating", name, "racing");
        Build late = (life, earlier, outcome) => earlier > 0 ? always(life, earlier, outcome) : outcome;
        Build early = (life, earlier, outcome) => earlier == 0 ? always(life, earlier, outcome) : outcome;

        var report = await (inBase ? CompareAsync(late, always) : CompareAsync(Correct, early));

        Assert.That(report.Differences, Is.Empty);
        Assert.That(report.NotCompared, Has.Some.Contains("did not repeat"));
    }

    [TestCase(2, Verdict.Invalid)]
    [TestCase(25, Verdict.Valid)]
    public async Task A_difference_that_recurs_by_turns_counts(int period, Verdict verdict)
    {
        var always = When(life => life.Step.Name == "restart rotating", LifeOutcome.Registry, "racing");

        var report = await CompareAsync(
            Correct, (life, earlier, outcome) => earlier % period == 0 ? always(life, earlier, outcome) : outcome);

        Assert.That(report.Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public async Task A_difference_that_recurs_too_seldom_is_unknown()
    {
        var always = When(life => life.Step.Name == "restart rotating", LifeOutcome.Registry, "racing");

        var report = await CompareAsync(
            Correct, (life, earlier, outcome) => earlier < 3 ? always(life, earlier, outcome) : outcome);

        Assert.That((report.Verdict, report.Differences.Length), Is.EqualTo((Verdict.Unknown, 0)));
    }

    [Test]
    public async Task The_life_of_a_fixed_bug_runs_without_a_budget()
    {
        var lossy = When(life => life.Has("restart wrong-groups"), LifeOutcome.Violations, LifeViolations.LostPut);
        await using var lane = new LifeLane(new FakeRunner(Correct), new FakeRunner(lossy));
        var bugs = new LifeBugs([], [KnownIssueFile.ShippedIssues.Single(issue => issue.Id == "U-120")]);

        var report = await new LifeComparison(Lend(lane), bugs, TimeProvider.System) { Budget = TimeSpan.Zero }
            .RunAsync(new("base", "candidate", 1), CancellationToken.None);

        Assert.That(report.Differences.Single().Returns, Is.EqualTo("U-120"));
    }

    [Test]
    public async Task Guard_cases_that_time_leaves_out_in_containers_are_named()
    {
        var time = new FakeTimeProvider();
        await using var lane = new LifeLane(null, new FakeRunner((life, _, outcome) =>
        {
            time.Advance(TimeSpan.FromMinutes(life.Has("stop") ? 1 : 0));
            return outcome;
        }));
        var comparison = new LifeComparison(Lend(lane), new([], []), time)
        {
            Budget = TimeSpan.FromMinutes(1),
            MayOverrun = true,
            Guards = GuardTable.Cases,
            GuardTime = TimeSpan.FromMinutes(3),
        };

        var report = await comparison.RunAsync(new("base", "candidate", 1), CancellationToken.None);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(report.NotCompared, Has.One.Contains("guard cases"));
    }

    [Test]
    public async Task A_life_that_has_failed_is_repeated_by_a_night_without_time([Values] bool recurs)
    {
        var clear = When(
            life => life.Has(KeyVerb.EnableStorage) && life.Has("join"),
            LifeOutcome.Violations,
            LifeViolations.ClearStore);
        var first = await CompareAsync(
            null, (life, earlier, outcome) => recurs || earlier == 0 ? clear(life, earlier, outcome) : outcome);
        await using var lane = new LifeLane(null, new FakeRunner(clear));
        var next = new LifeComparison(Lend(lane), new([], []), TimeProvider.System)
        {
            Budget = TimeSpan.Zero,
            Limit = TimeSpan.Zero,
            Failed = [.. first.FailedLives.Select(Life.Parse)],
        };

        var report = await next.RunAsync(new("base", "candidate", 2), CancellationToken.None);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [TestCase(LifeOutcome.Report, "GetCapability: epoch 7")]
    [TestCase(LifeOutcome.Violations, LifeViolations.ClearStore)]
    public async Task Guard_cases_go_on_after_a_failure(string field, string fact)
    {
        var changed = When(life => life.Has(KeyVerb.EnableStorage) && life.Has("join"), field, fact);
        await using var lane = new LifeLane(new FakeRunner(Correct), new FakeRunner(changed));
        var comparison = new LifeComparison(Lend(lane), new([], []), new FakeTimeProvider())
        {
            Budget = TimeSpan.Zero,
            MayOverrun = true,
            Guards = [.. GuardTable.Cases.Take(3)],
        };

        var report = await comparison.RunAsync(new("base", "candidate", 1), CancellationToken.None);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(report.Doubts, Is.Empty);
        Assert.That(report.Notes, Has.Some.Contains("3 of 3"));
    }

    [Test]
    public async Task Stored_lives_are_decided_again_without_a_node()
    {
        using var folder = TemporaryFolder.Create("lives");
        var clear = When(
            life => life.Has(KeyVerb.EnableStorage) && life.Has("join"),
            LifeOutcome.Violations,
            LifeViolations.ClearStore);
        var path = Path.Combine(folder.Path, LifeLog.FileName);

        var report = await CompareAsync(Correct, clear, folder: folder.Path);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(LifeLog.Judge(path).ListDetails(), Is.EqualTo(report.ListDetails()));
    }

    [Test]
    public async Task A_stored_violation_is_attributed_to_a_bug_that_was_listed_later()
    {
        using var folder = TemporaryFolder.Create("lives");
        var clear = When(
            life => life.Has(KeyVerb.EnableStorage) && life.Has("join"),
            LifeOutcome.Violations,
            LifeViolations.ClearStore);
        var report = await CompareAsync(null, clear, folder: folder.Path);

        var again = LifeLog.Judge(Path.Combine(folder.Path, LifeLog.FileName), new(KnownIssueFile.ShippedIssues, []));

        Assert.That((report.Differences.Length, again.Differences.Length), Is.EqualTo((1, 0)));
        Assert.That(again.Notes, Has.One.EndsWith("known bugs seen: U-18"));
    }

    [TestCase("")]
    [TestCase("""{"header":{"version":2}}""")]
    [TestCase("[1]")]
    public async Task A_damaged_or_newer_log_is_refused(string text)
    {
        using var folder = TemporaryFolder.Create("lives");
        var path = Path.Combine(folder.Path, LifeLog.FileName);
        await using (var file = new StreamWriter(new GZipStream(File.Create(path), CompressionLevel.Fastest)))
            await file.WriteLineAsync(text);

        Assert.That(() => LifeLog.Judge(path),
            Throws.TypeOf<MalformedInputException>().With.Message.Contains("run the lives again"));
    }

    [Test]
    public async Task A_violation_has_no_approval_and_without_a_base_fails_even_once([Values] bool hasBase)
    {
        Build once = (life, earlier, outcome) => life.Step.Name == "rotate-raft" && (hasBase || earlier == 0)
            ? outcome.Add(LifeOutcome.Violations, LifeViolations.RaftNonce)
            : outcome;

        var report = await CompareAsync(hasBase ? Correct : null, once);

        var found = report.Differences.Single();
        Assert.That(
            (report.Verdict, found.Approval, found.Requests.Length), Is.EqualTo((Verdict.Invalid, (string?)null, 3)));
        var row = RequestFile.Parse(found.Reproduction!, "life.txt").Rows[^1];
        Assert.That(row.Check(new LifeOutcome().ToJson(), ""), Is.EqualTo(Verdict.Valid));
        Assert.That(
            row.Check(once(Life.Parse("lone, rotate-raft"), 0, new()).ToJson(), ""), Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    public async Task An_unlisted_violation_of_both_builds_is_only_named()
    {
        var leaking = When(life => life.Step.Name == "snapshot", LifeOutcome.Violations, LifeViolations.KeyOnDisk);

        var report = await CompareAsync(leaking, leaking);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(report.Notes, Has.One.Contains("also in the base"));
    }

    [Test]
    public async Task A_lost_guard_is_shown_with_the_refusal_of_the_base()
    {
        var report = await CompareAsync(Refuse, Correct);

        Assert.That(report.ListDetails(), Has.One.EndsWith("the base's log of n1: the log is missing (3 files)"));

        static LifeOutcome Refuse(Life life, int earlier, LifeOutcome outcome)
        {
            if (life.Step.Name != "delete log")
                return outcome;
            outcome.Evidence.AddLog("n1", ["the log is missing (3 files)"]);
            return outcome.Add(LifeOutcome.Status, "exits: the log is missing");
        }
    }

    [Test]
    public async Task A_new_refusal_or_halt_of_a_damaged_node_needs_an_approval(
        [Values("restart", "write")] string verb)
    {
        var stopping = When(
            life => life.Has("restart without enabled") && life.IsDamaged && life.Step.Verb == verb,
            LifeOutcome.Status,
            "exits: no KEK");

        var report = await CompareAsync(Correct, stopping);
        var approved =
            await CompareAsync(Correct, stopping, string.Join('\n', report.Differences.Select(one => one.Approval)));

        Assert.That((report.Verdict, approved.Verdict), Is.EqualTo((Verdict.Invalid, Verdict.Valid)));
    }

    [Test]
    public async Task A_reworded_answer_passes_and_hides_no_later_change(
        [Values(LifeOutcome.Keys, LifeOutcome.Report)] string changed)
    {
        var reworded = When(_ => true, LifeOutcome.Queries, "new words");
        var epoch = When(life => life.Has(KeyVerb.RotateRaft), changed, "key 3: Raft, epoch 1");

        var report = await CompareAsync(
            Correct, (life, earlier, outcome) => epoch(life, earlier, reworded(life, earlier, outcome)));

        Assert.That(report.Differences.Select(report.Label), Is.EqualTo(["changed", "review"]));
    }

    [TestCase(false, false, ExpectedResult = Verdict.Valid)]
    [TestCase(false, true, ExpectedResult = Verdict.Invalid)]
    [TestCase(true, true, ExpectedResult = Verdict.Valid)]
    [TestCase(true, false, ExpectedResult = Verdict.Valid)]
    public async Task<Verdict> Another_exit_of_a_damaged_node_fails_if_it_is_a_new_crash(bool oldCrash, bool newCrash)
    {
        return (await CompareAsync(End("the log is missing", oldCrash), End("nil map", newCrash))).Verdict;

        static Build End(string signature, bool isCrash) => (life, _, outcome) =>
        {
            if (life.Step.Name != "delete log")
                return outcome;
            outcome.HasCrashed = isCrash;
            return outcome.Add(LifeOutcome.Status, LifeOutcome.Exits + signature);
        };
    }

    [TestCase(LifeOutcome.Rows, BlindChecks.StoreRows, ExpectedResult = Verdict.Valid)]
    [TestCase(LifeOutcome.Registry, BlindChecks.Registry, ExpectedResult = Verdict.Valid)]
    [TestCase(LifeOutcome.Entries, BlindChecks.KeyEntries, ExpectedResult = Verdict.Valid)]
    [TestCase(LifeOutcome.Keys, BlindChecks.StoreRows, ExpectedResult = Verdict.Invalid)]
    [TestCase(LifeOutcome.Violations, BlindChecks.StoreRows, ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> Facts_that_cannot_be_read_are_named_and_not_compared(string field, string check)
    {
        var blind = When(_ => true, LifeOutcome.NotTested, check);
        var other = When(life => life.Step.Name == "wait", field, LifeViolations.ClearStore);

        var report = await CompareAsync(Correct, (life, at, outcome) => other(life, at, blind(life, at, outcome)));

        Assert.That(report.NotCompared, Has.One.Contains(check));
        return report.Verdict;
    }

    [Test]
    public async Task An_edit_that_did_not_reach_one_build_is_no_change()
    {
        Build unreached = (life, _, outcome) => life.Step.Name != "delete log" ? outcome : outcome
            .Add(LifeOutcome.NotTested, LifeOutcome.Unreached).Add(LifeOutcome.Answer, LifeOutcome.Unimplemented);

        var report = await CompareAsync(Correct, unreached);

        Assert.That((report.Verdict, report.Differences.Length), Is.EqualTo((Verdict.Valid, 0)));
        Assert.That(report.NotCompared, Has.One.Contains("a format that is not known"));
    }

    [Test]
    public async Task A_row_that_does_not_decrypt_cannot_be_approved()
    {
        Build zeroKeys = (life, _, outcome) => !life.Has(KeyVerb.EnableStorage) ? outcome : outcome
            .Add(LifeOutcome.Rows, "another row: does not decrypt")
            .Add(LifeOutcome.Violations, LifeViolations.Undecryptable);

        var found = (await CompareAsync(Correct, zeroKeys)).Differences.Single();

        Assert.That((found.Violation, found.Approval), Is.EqualTo((LifeViolations.Undecryptable, (string?)null)));
    }

    [Test]
    public async Task A_node_that_does_not_serve_is_shown_with_the_wait_that_failed()
    {
        var stuck = When(life => life.Step.Name == "wait", LifeOutcome.Stuck, "n2 does not register");

        Assert.That(
            (await CompareAsync(Correct, stuck)).ListDetails(),
            Has.One.EndsWith("does not serve: n2 does not register").And.One.EndsWith("out: n2 does not register"));
    }
}

using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using static Elastickv.Jepsen.Cli.Tests.Series.Samples;

namespace Elastickv.Jepsen.Cli.Tests.Series;

internal sealed class PairedRunsTests
{
    private const int Trials = 2000;

    [Test]
    public void A_known_issue_is_not_counted_for_another_cause_with_its_signature()
    {
        var known = Stale with { IsAccepted = true, Known = "U-07 link" };

        Assert.That(SoughtCause.Of(known).Count([Showing(known), Showing(Stale)]).Shown,
            Is.EqualTo(1));
    }

    [Test]
    [Category("Slow")]
    public void An_unchanged_build_is_blamed_for_at_most_2_percent_of_causes(
        [Values(0.1, 0.2, 0.3, 0.4, 0.5, 0.7, 1)] double rate, [Values(1, 4)] int repeat) =>
        Assert.That(Simulate(rate, rate, repeat), Is.LessThanOrEqualTo(0.02));

    [TestCase(0.5, 0, 0.97)]
    [TestCase(1, 0.1, 0.95)]
    public void A_worse_build_is_blamed(double rate, double baseRate, double least) =>
        Assert.That(Simulate(rate, baseRate, repeat: 1), Is.GreaterThanOrEqualTo(least));

    [TestCase("DEL on a set: the reply is wrong", CauseStatus.Shared)]
    [TestCase("LTRIM on a list: the stored value is wrong", CauseStatus.New)]
    [TestCase(null, CauseStatus.New)]
    public void The_base_excuses_only_the_same_wrong_step(string? stepOfBase, CauseStatus status)
    {
        var wrong = Stale with { Step = "DEL on a set: the reply is wrong" };

        var found = Compare(_ => Showing(wrong), _ => Showing(wrong with { Step = stepOfBase })).Causes.Single();

        Assert.That((found.Step, found.Status), Is.EqualTo((wrong.Step, status)));
    }

    [Test]
    public void A_cause_is_grave_if_a_repeat_on_either_build_shows_it_so([Values] bool onNew, [Values] bool onBase)
    {
        var result = Compare(
            run => Showing(Stale with { IsGrave = onNew && run > 0 }),
            _ => Showing(Stale with { IsGrave = onBase }),
            repeat: 2);

        Assert.That(result.Causes.Single().IsGrave, Is.EqualTo(onNew || onBase));
    }

    [Test]
    public void A_certain_bug_takes_four_pairs_and_is_the_only_one_blamed()
    {
        var result = Compare(_ => Showing(Crash, Stale), _ => Showing(Crash));

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(
            result.Causes.Select(cause => $"{cause}"),
            Is.EqualTo(
                ["new (your change: 4 of 4 runs; base: 0 of 4): stale-read",
                    "also in the base (your change: 1 of 1 runs; base: 2 of 2): node-down: panic"]));
    }

    [TestCase(true, Verdict.Valid)]
    [TestCase(false, Verdict.Unknown)]
    public void A_bug_of_both_builds_passes_only_a_tested_plan(bool isConclusive, Verdict verdict) => Assert.That(
        Compare(_ => Showing(Crash) with { IsConclusive = isConclusive }, _ => Showing(Crash)).Verdict,
        Is.EqualTo(verdict));

    [TestCase(300, CauseStatus.MoreDamage)]
    [TestCase(6, CauseStatus.Shared)]
    public void Only_far_more_damage_is_blamed(int findings, CauseStatus status) => Assert.That(
        Compare(_ => Showing(Stale with { Findings = findings }), _ => Showing(Stale)).Causes.Single().Status,
        Is.EqualTo(status));

    [Test]
    public void A_new_consequence_of_a_shared_cause_is_blamed() => Assert.That(
        Compare(_ => Showing(Crash, Stale with { IsConsequence = true }), _ => Showing(Crash)).Verdict,
        Is.EqualTo(Verdict.Invalid));

    [TestCase(true, "", CauseStatus.New, 4)]
    [TestCase(true, "U-2", CauseStatus.New, 4)]
    [TestCase(true, "U-1", CauseStatus.Shared, 1)]
    [TestCase(false, "", CauseStatus.Accepted, 2)]
    public void A_known_issue_is_blamed_if_it_keeps_showing_and_the_base_lacks_it(
        bool returns, string issueOfBase, CauseStatus status, int baseRuns)
    {
        var cause = Compare(run => With(run == 0 || returns ? "U-1" : ""), _ => With(issueOfBase)).Causes.Single();

        Assert.That((cause.Status, cause.Base.Runs), Is.EqualTo((status, baseRuns)));

        static RunSample With(string issue) =>
            Clean with { Symptoms = issue.Length == 0 ? [] : [Stale with { IsAccepted = true, Known = issue }] };
    }

    [Test]
    public void A_known_race_that_the_first_run_of_the_base_missed_is_settled_by_its_second()
    {
        var raced = Clean with { Symptoms = [Stale with { IsAccepted = true, Known = "U-1" }] };

        var cause = Compare(_ => raced, run => run == 0 ? Clean : raced).Causes.Single();

        Assert.That((cause.Status, cause.Base.Runs), Is.EqualTo((CauseStatus.Shared, 2)));
        Assert.That(cause.Candidate.Runs, Is.LessThan(2));
    }

    [Test]
    public void Known_issues_with_one_signature_are_named()
    {
        var shared = Stale with { IsAccepted = true, Known = "U-1 link" };

        var result = Compare(_ => Showing(shared, shared with { Known = "U-2 link" }), _ => Showing(shared));

        Assert.That($"{result.Causes[0]}", Does.StartWith("new").And.EndWith("stale-read (U-2)"));
        Assert.That($"{result.Causes[1]}", Does.StartWith("also in the base").And.EndWith("stale-read (U-1)"));
    }

    [TestCase(3, ExpectedResult = CauseStatus.New)]
    [TestCase(99, ExpectedResult = CauseStatus.Undecided)]
    public CauseStatus Runs_that_miss_the_trigger_do_not_make_a_known_issue_rare(int missed)
    {
        var shown = Clean with { Symptoms = [Stale with { IsAccepted = true, Known = "U-1" }] };

        return Compare(run => run == 0 || run > missed ? shown : Unreached, _ => Clean).Causes.Single().Status;
    }

    [TestCase("index keys", 40, CauseStatus.Shared)]
    [TestCase("index keys", 400, CauseStatus.MoreDamage)]
    [TestCase("values", 1, CauseStatus.New)]
    public void Counts_tell_two_bugs_with_one_signature_apart(string kind, int count, CauseStatus status)
    {
        var result = Compare(_ => Showing(Stale, Count(kind, count)), _ => Showing(Stale, Count("index keys", 30)));

        Assert.That(result.Causes[0].Status, Is.EqualTo(status));
    }

    [Test]
    public void A_kind_of_finding_that_the_base_cannot_reach_is_unknown([Values] bool isListed)
    {
        var cause = Stale with { IsAccepted = isListed };
        var run = Showing(cause, Count("values", 9)) with { Verdict = isListed ? Verdict.Valid : Verdict.Invalid };

        var result = Compare(_ => run, _ => run with { Symptoms = [cause], Reached = [] });

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void A_later_run_does_not_erase_a_hung_start() => Assert.That(
        Compare(
            run => Showing(Crash) with { LastingDoubt = run == 1 ? "n1 hung" : null, IsConclusive = run > 1 },
            _ => Showing(Crash)).Verdict,
        Is.EqualTo(Verdict.Unknown));

    [Test]
    public void A_cause_that_first_shows_during_the_comparison_is_decided_too() => Assert.That(
        Compare(run => run == 0 ? Showing(Crash) : Showing(Stale), run => run > 0 ? Showing(Crash) : Clean).Verdict,
        Is.EqualTo(Verdict.Invalid));

    [Test]
    public void A_cause_accepted_in_the_base_does_not_cover_an_unaccepted_one_in_the_change() => Assert.That(
        Compare(_ => Showing(Stale), _ => Showing(Stale with { IsAccepted = true })).Verdict,
        Is.EqualTo(Verdict.Invalid));

    [Test]
    public void A_cause_that_never_recurs_leaves_the_comparison_unknown()
    {
        var result = Compare(run => run == 0 ? Showing(Stale) : Clean, _ => Clean);
        Assert.That((result.Verdict, $"{result.Causes[0].Base}"), Is.EqualTo((Verdict.Unknown, "0 of 15")));
    }

    [TestCase(true, true, ExpectedResult = CauseStatus.New)]
    [TestCase(true, false, ExpectedResult = CauseStatus.SharedElsewhere)]
    [TestCase(false, true, ExpectedResult = CauseStatus.New)]
    [TestCase(false, false, ExpectedResult = CauseStatus.SharedElsewhere)]
    public CauseStatus A_nightly_of_the_base_settles_only_a_rare_cause(bool isListed, bool recurs)
    {
        var shown = Clean with { Symptoms = [Stale with { IsAccepted = isListed }] };
        var group = new ComparisonGroup(shares: 1) { Stored = [Clean, shown] };
        var runs = group.Begin(shown);

        while (group.Next() is { } turn)
            runs.Add(recurs && !turn.IsBase ? shown : Clean, turn.IsBase);

        return runs.Conclude().Causes.Single().Status;
    }

    [Test]
    public void Another_plan_of_the_base_does_not_excuse_a_frequent_loss_when_the_time_ends()
    {
        var lost = Showing(Stale with { Signature = "lost-write", Mechanism = "lost-write", IsGrave = true });
        var runs = new ComparisonGroup(shares: 1) { Stored = [Clean, lost] }.Begin(lost);
        for (var pair = 0; pair < 6; pair++)
        {
            runs.Add(pair % 2 == 0 ? lost : Clean, isBase: false);
            runs.Add(Clean, isBase: true);
        }

        runs.Interruption = "the budget ended";

        Assert.That(runs.Conclude().Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void A_known_race_of_the_base_does_not_excuse_another_kind_of_finding([Values(3, 30)] int findings)
    {
        var other = Clean with { Symptoms = [Stale with { IsAccepted = true, Known = "U-7" }] };
        var shown = other with { Symptoms = other.Symptoms.Add(Count("sets", findings)) };

        Assert.That(Compare(_ => shown, _ => other).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [TestCase(true, true, ExpectedResult = CauseStatus.New)]
    [TestCase(true, false, ExpectedResult = CauseStatus.Accepted)]
    [TestCase(false, true, ExpectedResult = CauseStatus.New)]
    [TestCase(false, false, ExpectedResult = CauseStatus.SeenOnce)]
    public CauseStatus Of_the_causes_that_the_base_lacks_only_a_rare_known_issue_passes(bool isListed, bool recurs)
    {
        var shown = Clean with { Symptoms = [Stale with { IsAccepted = isListed }] };

        var result = Compare(run => run == 0 || recurs ? shown : Clean, _ => Clean);

        Assert.That(result.Verdict == Verdict.Valid, Is.EqualTo(isListed && !recurs));
        return result.Causes.Single().Status;
    }

    [Test]
    public void A_base_that_misses_the_trigger_proves_nothing()
    {
        var result = Compare(_ => Showing(Stale), _ => Unreached);
        Assert.That((result.Verdict, result.Causes[0].Base.Runs), Is.EqualTo((Verdict.Unknown, 0)));
    }

    [TestCase(0, Verdict.Unknown)]
    [TestCase(1, Verdict.Valid)]
    public void An_interrupted_comparison_is_unknown_until_the_base_has_shown_the_cause(int count, Verdict verdict)
    {
        var runs = new ComparisonGroup(shares: 1).Begin(Showing(Stale));
        for (var run = 0; run < count; run++)
            runs.Add(Showing(Stale), isBase: true);
        runs.Interruption = "the budget ended";
        Assert.That(runs.Conclude().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void A_fix_needs_clean_runs_that_reached_the_trigger_and_a_base_with_the_bug() => Assert.Multiple(() =>
    {
        Assert.That(Prove(4, Clean, Showing(Stale)), Is.EqualTo((Verdict.Valid, CauseStatus.Fixed)));
        Assert.That(Prove(3, Clean, Showing(Stale)), Is.EqualTo((Verdict.Unknown, CauseStatus.Undecided)));
        Assert.That(Prove(9, Unreached, Showing(Stale)), Is.EqualTo((Verdict.Unknown, CauseStatus.Undecided)));
        Assert.That(Prove(9, Clean, Clean), Is.EqualTo((Verdict.Unknown, CauseStatus.Undecided)));
        Assert.That(Prove(4, Showing(Stale), Showing(Stale)), Is.EqualTo((Verdict.Invalid, CauseStatus.NotFixed)));
        Assert.That(Prove(4, Showing(Crash), Showing(Stale)), Is.EqualTo((Verdict.Invalid, CauseStatus.New)));
    });

    [Test]
    public void Repeats_find_a_fix_that_was_not_named() => Assert.That(
        Compare(_ => Clean, _ => Showing(Stale), repeat: 4).Causes.Single().Status, Is.EqualTo(CauseStatus.Fixed));

    [TestCase(true, ExpectedResult = Verdict.Unknown)]
    [TestCase(false, ExpectedResult = Verdict.Invalid)]
    public Verdict A_base_that_runs_the_same_program_does_not_make_a_new_cause_pass(bool showsOnBase)
    {
        var group = new ComparisonGroup(shares: 1);
        var runs = group.Begin(Showing(Stale));
        runs.SharedProgram = "backup.sh";
        while (group.Next() is { } turn)
            runs.Add(turn.IsBase && !showsOnBase ? Clean : Showing(Stale), turn.IsBase);
        return runs.Conclude().Verdict;
    }

    [Test]
    public void A_new_cause_is_repeated_before_an_accepted_one()
    {
        var group = new ComparisonGroup(shares: 2);
        group.Begin(Showing(Stale with { IsAccepted = true }), seconds: 10);
        var withNewCause = group.Begin(Showing(Crash), seconds: 90);

        Assert.That(group.Next()?.Runs, Is.SameAs(withNewCause));
    }

    [TestCase(3, ExpectedResult = 2)]
    [TestCase(4, ExpectedResult = 0)]
    public int A_cause_of_many_plans_is_proved_without_running_the_slower_ones(int count)
    {
        var group = new ComparisonGroup(count);
        var plans = Enumerable.Range(1, count).Select(seconds => group.Begin(Showing(Crash), seconds)).ToList();

        while (group.Next() is { } turn)
            turn.Runs.Add(turn.IsBase ? Clean : Showing(Crash), turn.IsBase);

        Assert.That(plans[0].IsWorse, Is.True);
        return plans.Skip(1).Sum(plan => plan.Base.Count + plan.Candidate.Count - 1);
    }

    [Test]
    public void A_slower_plan_is_taken_up_when_the_cause_does_not_recur_in_the_others()
    {
        var group = new ComparisonGroup(shares: 4);
        var slowest = Enumerable.Range(1, 4).Select(seconds => group.Begin(Showing(Crash), seconds)).ToList()[^1];

        while (group.Next() is { } turn)
            turn.Runs.Add(turn.IsBase || turn.Runs != slowest ? Clean : Showing(Crash), turn.IsBase);

        Assert.That(slowest.IsWorse, Is.True);
    }

    private static (Verdict, CauseStatus) Prove(int repeat, RunSample candidate, RunSample other)
    {
        var result = Compare(_ => candidate, _ => other, repeat, SoughtCause.Of(Stale));
        return (result.Verdict, result.Causes[0].Status);
    }

    /// <summary>The share of comparisons that blame the candidate. The damage of a run varies a hundredfold.</summary>
    private static double Simulate(double rate, double baseRate, int repeat)
    {
        var random = new Random(52);
        var blamed = Enumerable.Range(0, Trials).Count(_ =>
            Compare(run => Draw(run == 0 ? 1 : rate), _ => Draw(baseRate), repeat).Verdict == Verdict.Invalid);
        TestContext.Out.WriteLine($"blamed {blamed} of {Trials} at {rate} against {baseRate}, repeat {repeat}");
        return (double)blamed / Trials;

        RunSample Draw(double chance) => random.NextDouble() < chance
            ? Showing(Stale with { Findings = (int)Math.Pow(100, random.NextDouble()) })
            : Clean;
    }

    private static BuildComparison Compare(
        Func<int, RunSample> candidate, Func<int, RunSample> other, int repeat = 1, SoughtCause? fix = null)
    {
        var group = new ComparisonGroup(shares: 1);
        var runs = group.Begin(candidate(0), repeat: repeat, fix: fix);
        while (group.Next() is { } turn)
            runs.Add(turn.IsBase ? other(runs.Base.Count) : candidate(runs.Candidate.Count), turn.IsBase);
        return runs.Conclude();
    }
}

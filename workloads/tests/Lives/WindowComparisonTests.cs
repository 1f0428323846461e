using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Microsoft.Extensions.Time.Testing;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>Many windows run at once, so they can disturb each other.</summary>
[TestFixture]
internal sealed class WindowComparisonTests
{
    private const string Taken = "FailedPrecondition: the id is taken";

    private static readonly List<GuardCase> Windows = [.. GuardTable.Cases.Where(one => one.Life.HasVoters).Take(3)];

    [TestCase(1, Verdict.Valid)]
    [TestCase(100, Verdict.Invalid)]
    public async Task A_late_reply_counts_only_if_it_recurs(int times, Verdict verdict)
    {
        var (first, order) = (Windows[0].Life.Parent, new List<Life>());

        var report = await RunAsync(Windows, Correct, (life, earlier, outcome) =>
        {
            order.Add(life);
            return outcome.Add(LifeOutcome.Answer, life == first && earlier < times ? ["SET at n2 waits"] : []);
        });

        Assert.That(report.Verdict, Is.EqualTo(verdict));
        Assert.That(order.Count(life => life == first), Is.GreaterThan(1));
    }

    [Test]
    public async Task A_violation_does_not_end_the_other_windows()
    {
        var (order, all) = (new List<Life>(), GuardTable.Cases.Where(one => one.Life.HasVoters).ToList());

        var report = await RunAsync(all, Correct, (life, _, outcome) =>
        {
            order.Add(life);
            return outcome.Add(LifeOutcome.Violations, life == all[0].Life ? [LifeViolations.ClearStore] : []);
        });

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(all.Where(one => !order.Contains(one.Life)), Is.Empty);
    }

    [TestCase(LifeOutcome.Answer, "SET at n2 waits", Verdict.Valid)]
    [TestCase(LifeOutcome.Violations, LifeViolations.ClearStore, Verdict.Invalid)]
    public async Task Only_harm_counts_if_it_comes_and_goes(string field, string fact, Verdict verdict)
    {
        var runs = 0;

        var report = await RunAsync([Windows[0]], Correct, (life, _, outcome) =>
            life == Windows[0].Life && ++runs % 3 != 0 ? outcome.Add(field, fact) : outcome);

        Assert.That(report.Verdict, Is.EqualTo(verdict));
        Assert.That(runs, verdict == Verdict.Valid ? Is.EqualTo(3) : Is.GreaterThan(7));
    }

    [TestCase(LifeOutcome.Missed, "the leader changed")]
    [TestCase(LifeOutcome.Stuck, "no node leads")]
    [TestCase(LifeOutcome.Answer, "SET at n2: timeout")]
    public async Task A_disturbed_window_needs_only_a_second_try(string field, string fact)
    {
        var runs = 0;

        var report = await RunAsync([Windows[0]], Correct, (life, _, outcome) =>
            life == Windows[0].Life && runs++ == 0 ? outcome.Add(field, fact) : outcome);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(runs, Is.EqualTo(2));
        Assert.That(report.NotCompared, Has.None.Contains(fact));
    }

    [Test]
    public async Task A_violation_does_not_pass_although_its_window_was_disturbed_and_it_never_recurs()
    {
        var report = await RunAsync([Windows[0]], Correct, (life, earlier, outcome) =>
            life == Windows[0].Life && earlier == 0
                ? outcome.Add(LifeOutcome.Missed, "the leader changed")
                    .Add(LifeOutcome.Violations, LifeViolations.ClearStore)
                : outcome);

        Assert.That((report.Verdict, report.HasUnconfirmed), Is.EqualTo((Verdict.Unknown, true)));
    }

    [TestCase(LifeOutcome.Accepted, Verdict.Valid)]
    [TestCase(Taken, Verdict.Invalid)]
    public async Task Refusing_a_call_that_halts_the_base_is_safer_if_the_other_call_explains_the_new_key(
        string first, Verdict verdict)
    {
        var window = GuardTable.Cases.First(one => one.Text.Contains("storage dek=8", StringComparison.Ordinal));
        var held = window.Life.Parent!;

        var report = await RunAsync(
            [window with { Life = held }],
            When(life => life == held, LifeOutcome.Peer, "exits: key_id already loaded"),
            (life, _, outcome) => life == held
                ? outcome.Add(LifeOutcome.Keys, "key 9: Storage, epoch 0")
                    .Add(LifeOutcome.Answer, [$"the call: {first}", $"the second call: {Taken}"])
                : outcome);

        Assert.That(report.Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public async Task A_life_that_drops_the_old_kek_is_not_shrunk_to_one_without_the_rewrap()
    {
        var window = FeatureLives.All.First(one => one.Life.HasVoters && one.Life.Has("restart next-kek"));

        var report = await RunAsync(
            [window], Correct, When(life => life.Has("restart next-kek"), LifeOutcome.Status, "exits: wrong KEK"));

        var steps = string.Join('\n', report.ListDetails());
        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(steps, Does.Contain("the next KEK as well").And.Contain("rewrap").And.Not.Contain("cutover"));
    }

    [Test]
    public async Task A_case_that_is_ruled_out_is_named_but_its_refusal_is_compared([Values] bool isLost)
    {
        var guard = GuardTable.Cases.First(
            one => one.Text.StartsWith("GB, start, call add", StringComparison.Ordinal));

        var report = await RunAsync([guard], Refuse, isLost ? Accept : Refuse);

        Assert.That(report.Verdict, Is.EqualTo(isLost ? Verdict.Invalid : Verdict.Valid));
        Assert.That(report.NotCompared, Has.Exactly(isLost ? 0 : 1).Contains("which the build rules out"));

        static LifeOutcome Accept(Life life, int earlier, LifeOutcome outcome) =>
            outcome.Add(LifeOutcome.Answer, life.Step.Has("add") ? [LifeOutcome.Accepted] : []);

        static LifeOutcome Refuse(Life life, int earlier, LifeOutcome outcome)
        {
            outcome.RefusesAbsentMember = life.Step.Has("add");
            return outcome.Add(
                LifeOutcome.Answer, outcome.RefusesAbsentMember ? ["FailedPrecondition: connection error: desc"] : []);
        }
    }

    private static async Task<TwinReport> RunAsync(List<GuardCase> windows, Build old, Build now)
    {
        await using var lane = new LifeLane(new FakeRunner(old), new FakeRunner(now));
        var comparison = new LifeComparison(Lend(lane), new([], []), new FakeTimeProvider())
        {
            Budget = TimeSpan.Zero,
            MayOverrun = true,
            Guards = windows,
        };
        return await comparison.RunAsync(new("base", "candidate", 1), CancellationToken.None);
    }
}

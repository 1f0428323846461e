using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using Microsoft.Extensions.Time.Testing;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

internal sealed class LifeSchedulingTests
{
    private static readonly TwinReport Empty = new("base", "candidate", 1);
    private static readonly List<GuardCase> Guards = [.. GuardTable.Cases.Take(12)];

    [Test]
    public async Task The_lives_end_after_twenty_failures()
    {
        var report = await CompareAsync(Correct, Leak, isRecorded: false);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(report.NotCompared, Has.Some.EndWith("after 20 failures"));

        static LifeOutcome Leak(Life life, int earlier, LifeOutcome outcome) => life.Depth == 6
            ? outcome.Add(LifeOutcome.Violations, $"{LifeViolations.KeyOnDisk}: {life}")
            : outcome;
    }

    [Test]
    public async Task Progress_counts_the_basic_steps_and_then_the_guard_cases()
    {
        var (shares, comparison) = (new List<WorkShare>(), default(LifeComparison));
        var steps = 0;
        comparison = Create(null, (_, _, outcome) =>
        {
            shares.AddRange(steps++ % 20 == 0 ? [comparison!.Coverage.Measure()] : []);
            return outcome;
        });

        await comparison.RunAsync(Empty, CancellationToken.None);

        Assert.That(shares.Select(share => share.Done), Is.Ordered.And.All.InRange(0, 1));
        Assert.That(shares[1].Text, Does.Match($@"^\d+ of {LifeExplorer.CountBasicSteps([])} basic steps$"));
        Assert.That(shares[^1].Text, Does.EndWith("of 12 guard cases"));
        Assert.That(comparison.Coverage.Measure().Done, Is.EqualTo(1).Within(1e-9));
    }

    [Test]
    public void A_long_life_makes_progress_before_it_ends()
    {
        var (endings, features) = (new LifeEndings(asksAll: true), new FeatureLives(new() { Expected = Feature.All }));
        List<GuardCase> cases = [.. LawfulLives.ListLong([], seed: 1), .. features.Cases, .. GuardTable.Cases];
        var coverage = new LifeCoverage(
            cases, features, cases.SelectMany(one => endings.Expect(one.Life).ListPrefixes()));

        var shares = cases[0].Life.ListPrefixes().ConvertAll(step =>
        {
            coverage.AddWork(step);
            return coverage.Measure().Done;
        });

        Assert.That(shares, Is.Unique.And.Ordered.And.All.InRange(1e-6, 0.1));
    }

    [Test]
    public async Task Lives_that_are_cut_short_at_any_step_do_not_pass()
    {
        var (random, all) = (new Random(1), 0);
        var counting = Create(Correct, (_, _, outcome) =>
        {
            all++;
            return outcome;
        });
        var whole = await counting.RunAsync(Empty, CancellationToken.None);
        Assert.That(whole.Verdict, Is.EqualTo(Verdict.Valid));

        foreach (var last in Enumerable.Range(0, 8).Select(_ => random.Next(all)).Append(all - 1))
        {
            using var stop = new CancellationTokenSource();
            var steps = 0;
            var comparison = Create(Correct, (_, _, outcome) =>
            {
                if (steps++ == last)
                    stop.Cancel();
                return outcome;
            });

            var report = await comparison.RunAsync(Empty, stop.Token);

            Assert.That(report.Verdict, Is.EqualTo(Verdict.Unknown), $"after {last} steps");
            Assert.That(report.Describe(), Does.Contain("interrupted during the lives"));
        }
    }

    [Test]
    public async Task A_reused_nonce_is_printed_before_its_replay_and_outlasts_an_interruption()
    {
        using var stop = new CancellationTokenSource();
        var (seen, shown) = (new List<string>(), 0);
        var lane = new LifeLane(new FakeRunner(Correct), new FakeRunner((life, _, outcome) =>
        {
            shown += life.Has("restart") ? 1 : 0;
            return outcome.Add(LifeOutcome.Violations, life.Has("restart") ? [LifeViolations.StorageNonce] : []);
        }));
        var comparison = new LifeComparison(Lend(lane), new([], []), TimeProvider.System)
        {
            Budget = TimeSpan.FromHours(1),
            Sighted = change =>
            {
                seen.Add($"{shown}: {ChangeText.Describe(change).Cause}");
                stop.Cancel();
            },
        };

        var report = await comparison.RunAsync(Empty, stop.Token);

        Assert.That(seen, Has.Count.EqualTo(1).And.All.StartsWith("1: ").And.All.Contains("nonce"));
        Assert.That(report.Verdict, Is.Not.EqualTo(Verdict.Valid));
        Assert.That(report.Describe(), Does.Contain("nonce"));
    }

    [Test]
    public async Task The_search_goes_on_while_a_violation_is_replayed()
    {
        var (replay, searched) = (new TaskCompletionSource(), new TaskCompletionSource());
        var clear = When(life => life.Has("join"), LifeOutcome.Violations, LifeViolations.ClearStore);
        using var queue = FakeMachine.OpenQueue(TimeProvider.System);
        await using var lanes = new LifeLanes(
            queue, _ => new(new FakeRunner(Correct), new Waiting(new FakeRunner(clear), Await)), builds: 2);
        var comparison = new LifeComparison(lanes, new([], []), TimeProvider.System)
        {
            Budget = TimeSpan.Zero,
            MayOverrun = true,
            Guards = Guards,
        };

        var running = comparison.RunAsync(Empty, CancellationToken.None);
        await searched.Task.WaitAsync(TimeSpan.FromMinutes(1));
        replay.SetResult();

        Assert.That((await running).Verdict, Is.EqualTo(Verdict.Invalid));

        Task Await(Life life, TrialKind kind)
        {
            if (life == Guards[^1].Life)
                searched.TrySetResult();
            return kind == TrialKind.Replay ? replay.Task : Task.CompletedTask;
        }
    }

    [TestCase(1, Verdict.Valid)]
    [TestCase(100, Verdict.Unknown)]
    public async Task A_step_that_the_machine_starves_on_both_builds_is_repeated(int times, Verdict verdict)
    {
        var (time, machine, starved) = (new FakeTimeProvider(), new FakeMachine(), Guards[0].Life);
        using var queue = new WorkQueue(machine, time, Timeout.InfiniteTimeSpan, CancellationToken.None);
        var lane = new LifeLane(new FakeRunner(Starve), new FakeRunner(Starve));

        var report = await Create(lane, queue).RunAsync(Empty, CancellationToken.None);

        Assert.That(report.Verdict, Is.EqualTo(verdict));
        Assert.That(report.Doubts, verdict == Verdict.Valid ? Is.Empty : Has.One.Contains("too busy to test 1 of"));

        LifeOutcome Starve(Life life, int earlier, LifeOutcome outcome)
        {
            if (life != starved || earlier >= times)
                return outcome;
            foreach (var backlog in Enumerable.Repeat(0, 50).Prepend(300))
            {
                machine.Backlog = backlog;
                time.Advance(Capacity.Tick);
            }

            return outcome.Add(LifeOutcome.Stuck, "no node leads");
        }
    }

    private static LifeComparison Create(Build? old, Build now) =>
        Create(new LifeLane(old is null ? null : new FakeRunner(old), new FakeRunner(now)), queue: null);

    private static LifeComparison Create(LifeLane lane, WorkQueue? queue) =>
        new(Lend(lane, queue), new([], []), TimeProvider.System)
        {
            Budget = TimeSpan.Zero,
            MayOverrun = true,
            Guards = Guards,
        };

    private sealed class Waiting(ILifeRunner inner, Func<Life, TrialKind, Task> wait) : ILifeRunner
    {
        public async Task<LifeOutcome> RunAsync(Life life, TrialKind kind, CancellationToken stop)
        {
            await wait(life, kind);
            return await inner.RunAsync(life, kind, stop);
        }

        public Task StopAsync(CancellationToken stop) => Task.CompletedTask;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}

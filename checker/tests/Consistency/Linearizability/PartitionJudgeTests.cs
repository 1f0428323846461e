using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Verdicts;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

internal sealed class PartitionJudgeTests
{
    /// <summary>Enough for one long key, but not half of it.</summary>
    private const long ForOne = 1_100 * WatchedModel.StateBytes;

    private static string Steps => Sketch.Times(WatchedModel.Many, "step");

    [Test]
    public void A_key_whose_share_of_the_memory_was_too_small_is_searched_again_alone()
    {
        var model = new WatchedModel();
        var outcomes = Decide(model, Budgets.Of(ForOne), [Sketch.Of(Steps), Sketch.Of("step")]);

        Assert.That((outcomes[0]!.Verdict, outcomes[1]!.Verdict, model.Searches), Is.EqualTo((Verdict.Valid, Verdict.Valid, 3)));
    }

    [Test]
    public void The_only_key_had_all_the_memory_and_is_not_searched_again()
    {
        var model = new WatchedModel();
        var outcome = Decide(model, Budgets.Of(ForOne / 2), [Sketch.Of(Steps)])[0]!;

        Assert.That((outcome.Verdict, outcome.IsOutOfMemory, outcome.Finding!.Key, model.Searches), Is.EqualTo((Verdict.Unknown, true, "x", 1)));
    }

    [TestCase(2)]
    [TestCase(3)]
    public void The_memory_limit_stays_the_reason_if_the_retry_runs_out_of_time(int lastSearch)
    {
        var (model, clock) = (new WatchedModel(), new FakeTimeProvider());
        model.OnStep = _ => clock.Advance(TimeSpan.FromDays(model.Searches == lastSearch ? 1 : 0));
        var outcomes = Decide(model, Budgets.Of(ForOne, clock), [Sketch.Of(Steps), Sketch.Of("step")]);

        Assert.That((outcomes[0]!.IsOutOfMemory, model.Searches), Is.EqualTo((true, lastSearch)));
    }

    [TestCase(true, null)]
    [TestCase(false, Verdict.Valid)]
    public void Stopping_at_the_first_violation_omits_undecided_keys(bool stopsAtProof, Verdict? other)
    {
        var outcomes = Decide(new WatchedModel(), Budgets.Of(ForOne), [Sketch.Of($"{Steps}; wrong"), Sketch.Of(Steps)], stopsAtProof);

        Assert.That(outcomes.Select(outcome => outcome?.Verdict), Is.EqualTo(new[] { Verdict.Invalid, other }));
    }

    [Test]
    public void Stopping_at_the_first_violation_starts_no_further_keys()
    {
        var model = new WatchedModel();
        Decide(model, Budgets.Of(), Enumerable.Repeat(Sketch.Of("wrong"), Environment.ProcessorCount + 3), stopsAtProof: true);

        Assert.That(model.Searches, Is.InRange(1, Environment.ProcessorCount));
    }

    [Test]
    public void Slow_keys_share_the_processors_and_resume_their_searches()
    {
        var (model, clock, keys) = (new WatchedModel(), new FakeTimeProvider(), Environment.ProcessorCount + 1);
        var begunAtEachEnd = new ConcurrentBag<int>();
        model.OnStep = state =>
        {
            if (state == 0)
                clock.Advance(TimeSpan.FromSeconds(1));
            if (state == WatchedModel.Many - 1)
                begunAtEachEnd.Add(model.Searches);
        };
        var outcomes = Decide(model, Budgets.Of(keys * ForOne, clock), Enumerable.Repeat(Sketch.Of(Steps), keys));

        Assert.That(outcomes.Select(outcome => outcome!.Verdict), Has.All.EqualTo(Verdict.Valid));
        Assert.That(begunAtEachEnd, Is.EqualTo(Enumerable.Repeat(keys, keys)));
    }

    [Test]
    public void A_finished_search_releases_its_memory_to_the_next()
    {
        var (model, shares) = (new WatchedModel(), Math.Max(8, Environment.ProcessorCount));
        Decide(model, Budgets.Of(shares * ForOne), Enumerable.Repeat(Sketch.Of(Steps), shares + 1));

        Assert.That(model.Searches, Is.EqualTo(shares + 1));
    }

    [Test]
    public void A_search_that_times_out_releases_its_memory()
    {
        var clock = new FakeTimeProvider();
        var budget = Budgets.Of(ForOne, clock);
        clock.Advance(budget.Limits.Time);
        var outcome = Decide(new WatchedModel(), budget, [Sketch.Of(Steps)])[0]!;

        Assert.That((outcome.Verdict, outcome.IsOutOfMemory, Budgets.IsEven(budget)), Is.EqualTo((Verdict.Unknown, false, true)));
    }

    private static PartitionOutcome?[] Decide(WatchedModel model, SearchBudget budget, IEnumerable<Partition> keys, bool stopsAtProof = false)
    {
        using var judge = new PartitionScheduler(LinearizableModel.Of(model), budget, stopsAtProof);
        return judge.Decide([.. keys]);
    }
}

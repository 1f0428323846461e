using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Shrinking;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Shrinking;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ShrinkerTests : IDisposable, IShrinkObserver
{
    private static readonly Plan Long = PlanGenerator.Generate(11, PlanSample.Settings with { TimeLimit = TimeSpan.FromSeconds(70) }, PlanSample.Faults);

    private readonly TestFolder _folder = new();
    private readonly ManualTime _time = new();

    /// <summary>What a plan must have to show the cause.</summary>
    private Func<Plan, bool> _shows = _ => true;
    private int _runs;
    private Plan? _smallest;

    public void Dispose() => _folder.Dispose();

    [Test]
    public void The_sample_plan_has_many_faults_and_a_full_rollout() => Assert.That(PlanSize.Of(Long), Has.Property("Faults").GreaterThan(8).And.Property("Rollout").EqualTo(6));

    [Test]
    public async Task Shrinking_keeps_only_the_fault_that_causes_the_failure([Values("f2", "f5", "f9")] string guilty)
    {
        _shows = plan => plan.Steps.Any(step => step.Id == guilty);

        var result = await RunAsync(TimeSpan.FromMinutes(20));

        Assert.Multiple(() =>
        {
            Assert.That(result.Plan.Steps.OfType<FaultBeginStep>().Select(step => step.Id), Is.EqualTo([guilty]));
            Assert.That(
                PlanSize.Of(result.Plan),
                Has.Property("Rollout").Zero.And
                    .Property("Time")
                    .LessThan(TimeSpan.FromSeconds(5)).And
                    .Property("Clients")
                    .EqualTo(3).And
                    .Property("Rate")
                    .EqualTo(50));
            Assert.That((result.Shown, result.Runs), Is.EqualTo((10, 10)));
        });
    }

    [Test]
    public async Task Two_faults_needed_together_are_kept_with_the_rollout_steps_they_require()
    {
        _shows = plan => plan.Steps.Any(step => step.Id == "f3") && plan.Steps.Any(step => step.Id == "f8") && plan.Steps.Any(step => step.Id == "bootstrap");

        var result = await RunAsync(TimeSpan.FromMinutes(20));

        Assert.That(result.Plan.Steps.Where(step => step is not FaultEndStep).Select(step => step.Id), Is.EquivalentTo(["f3", "f8", "confirm-capability", "bootstrap"]));
    }

    [Test]
    public async Task Subsets_of_a_plan_that_did_not_reproduce_are_not_tried()
    {
        var fruitless = new List<Plan>();
        _shows = plan =>
        {
            var isShown = plan.Steps.Any(step => step.Id == "f5") && plan.Steps.Any(step => step.Id == "bootstrap");
            Assert.That(fruitless.Exists(larger => DoesNoMore(plan, larger)), Is.False, "the plan does no more than one that showed nothing");
            if (!isShown)
                fruitless.Add(plan);
            return isShown;
        };

        var result = await RunAsync(TimeSpan.FromMinutes(20));

        Assert.That(PlanSize.Of(result.Plan), Has.Property("Faults").EqualTo(1).And.Property("Rollout").EqualTo(2).And.Property("Clients").EqualTo(3));
    }

    [Test]
    public async Task Every_plan_that_is_tried_can_be_run()
    {
        _shows = plan =>
        {
            PlanValidator.Validate(plan, "smaller plan");
            return plan.Steps.Any(step => step.Id == "f5");
        };

        await RunAsync(TimeSpan.FromMinutes(20));

        Assert.That(_runs, Is.GreaterThan(20));
    }

    [Test]
    public async Task A_plan_that_never_reproduces_is_returned_unchanged()
    {
        _shows = _ => false;

        var result = await RunAsync(TimeSpan.FromHours(5));

        Assert.Multiple(() =>
        {
            Assert.That(result.Plan, Is.SameAs(Long));
            Assert.That((result.Shown, result.Runs), Is.EqualTo((0, 3)));
        });
    }

    [Test]
    public async Task A_flaky_smaller_plan_is_replaced_by_its_reliable_predecessor()
    {
        var lucky = new Dictionary<PlanSize, int>();
        _shows = plan =>
        {
            var size = PlanSize.Of(plan);
            lucky[size] = lucky.GetValueOrDefault(size) + 1;
            return plan.Steps.Any(step => step.Id == "f5") && (size.Clients > 3 || lucky[size] <= 3);
        };

        var result = await RunAsync(TimeSpan.FromHours(1));

        Assert.Multiple(() =>
        {
            Assert.That(PlanSize.Of(result.Plan), Has.Property("Faults").EqualTo(1).And.Property("Clients").GreaterThan(3));
            Assert.That((result.Shown, result.Runs), Is.EqualTo((10, 10)));
            Assert.That(_smallest, Is.SameAs(result.Plan));
        });
    }

    [Test]
    public async Task A_flaky_reproduction_gets_more_clients_at_the_end()
    {
        var runs = 0;
        _shows = plan => plan.Settings.Concurrency > Long.Settings.Concurrency || ++runs % 3 != 0;

        var result = await RunAsync(TimeSpan.FromHours(5));

        Assert.Multiple(() =>
        {
            Assert.That((result.Shown, result.Runs), Is.EqualTo((10, 10)));
            Assert.That(result.Plan.Settings.Concurrency, Is.GreaterThan(Long.Settings.Concurrency));
        });
    }

    [Test]
    public async Task A_resumed_shrink_repeats_no_run_and_reaches_the_same_result()
    {
        _shows = plan => plan.Steps.Any(step => step.Id == "f5");
        var whole = await RunAsync(TimeSpan.FromMinutes(20));
        var (runs, lines) = (_runs, File.ReadAllLines(_folder.At("shrink.jsonl")));
        File.WriteAllLines(_folder.At("shrink.jsonl"), lines[..12]);
        _runs = 0;

        var resumed = await RunAsync(TimeSpan.FromMinutes(20));

        Assert.Multiple(() =>
        {
            Assert.That(_runs, Is.EqualTo(runs - 12));
            Assert.That(PlanSize.Of(resumed.Plan), Is.EqualTo(PlanSize.Of(whole.Plan)));
        });
    }

    [TestCase("f2", 2)]
    [TestCase("f5", null)]
    public async Task Steps_after_the_cause_are_cut_without_a_run_and_return_if_needed(string needed, int? mostFaults)
    {
        var sizes = new List<int>();
        _shows = plan =>
        {
            sizes.Add(PlanSize.Of(plan).Faults);
            return plan.Steps.Any(step => step.Id == needed);
        };
        using var journal = new Journal<Showing>(_folder.At("shrink.jsonl"));
        var timeline = Enumerable.Range(1, 8)
            .Select(n => RunEvent.Of(n * 1_000_000_000L, RunEventKind.FaultBegin, "kill", [], new FaultBegan($"f{n}")));

        var result = await new Shrinker(TryAsync, journal, this, _time) { Timeline = [.. timeline] }
            .RunAsync(Long, TimeSpan.FromSeconds(2.5), TimeSpan.FromHours(1), CancellationToken.None);

        Assert.That(sizes.Max(), Is.LessThanOrEqualTo(mostFaults ?? PlanSize.Of(Long).Faults));
        Assert.That((result.Shown, result.IsCutShort), Is.EqualTo((10, false)));
    }

    [Test]
    public async Task A_search_without_time_says_that_it_is_not_finished()
    {
        using var journal = new Journal<Showing>(_folder.At("shrink.jsonl"));
        var result = await new Shrinker(TryAsync, journal, this, _time)
            .RunAsync(Long, shown: null, TimeSpan.Zero, CancellationToken.None);
        Assert.That((result.IsCutShort, _runs), Is.EqualTo((true, 0)));
    }

    [Test]
    public async Task A_cause_is_reproduced_even_if_no_time_is_left_to_measure_its_rate([Values] bool shows)
    {
        using var journal = new Journal<Showing>(_folder.At("shrink.jsonl"));
        var budget = TimeSpan.FromSeconds(30);

        var result = await new Shrinker(SpendBudgetAsync, journal, this, _time)
            .RunAsync(Long, shown: null, budget, CancellationToken.None);

        Assert.That((result.IsReproduced, result.Runs), Is.EqualTo((shows, 0)));

        Task<Showing> SpendBudgetAsync(Plan plan, CancellationToken end)
        {
            _time.Advance(budget);
            return Task.FromResult(new Showing("", shows, Seconds: null));
        }
    }

    public void Tries(Plan plan) => _runs++;

    public void Tried(bool isShown)
    {
    }

    public void Shrunk(Plan plan) => _smallest = plan;

    public void Unreliable(ShrinkResult smaller, Plan larger)
    {
    }

    private async Task<ShrinkResult> RunAsync(TimeSpan budget)
    {
        using var journal = new Journal<Showing>(_folder.At("shrink.jsonl"));
        return await new Shrinker(TryAsync, journal, this, _time).RunAsync(Long, shown: null, budget, CancellationToken.None);
    }

    private Task<Showing> TryAsync(Plan plan, CancellationToken end)
    {
        _time.Advance(TimeSpan.FromSeconds(5));
        return Task.FromResult(new Showing("", _shows(plan), Seconds: null));
    }

    private static bool DoesNoMore(Plan plan, Plan larger)
    {
        var (size, other) = (PlanSize.Of(plan), PlanSize.Of(larger));
        return size.Time <= other.Time && size.Clients <= other.Clients && size.Rate <= other.Rate && plan.Steps.All(step => larger.Steps.Any(known => known.Id == step.Id));
    }
}

using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Series;
using static Elastickv.Jepsen.Cli.Tests.Series.Samples;

namespace Elastickv.Jepsen.Cli.Tests.Series;

/// <summary>Simulates pull-request campaigns, with the default budget, on a build with many bugs.</summary>
[Category("Slow")]
internal sealed class ComparisonGroupTests
{
    private const int Campaigns = 200;
    private const double Budget = 1800;
    private const int Jobs = 2;

    /// <summary>The seconds of each plan.</summary>
    private static readonly int[] Plans = [90, 45, 15, 30, 20, 35, 25, 20, 20, 25, 40];

    /// <summary>The rate of each bug in the plans that can show it.</summary>
    private static readonly (double Rate, int[] Plans)[] Bugs =
    [
        (1, [0, 3, 9, 10]), (1, [0, 7]), (1, [6]), (1, [7]), (0.9, [3]), (0.7, [5]), (0.5, [0, 6]), (0.5, [0, 1, 8]),
        (0.3, [10]), (0.1, [0, 4]), (1, [1]), (0.8, [0, 2, 4]), (0.05, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]),
    ];

    [TestCase(0, 0.99, 900)]
    [TestCase(3, 0.8, 900)]
    [TestCase(13, 0.65, 1200)]
    [Category("Nightly")]
    public void A_build_passes_against_itself_in_time(int unlisted, double passing, double seconds)
    {
        var results = Simulate(unlisted, addedRate: 0, isAddedListed: false);

        Assert.That(results.Count(one => one.Verdict == Verdict.Invalid), Is.AtMost(0.01 * Campaigns));
        Assert.That(results.Count(one => one.Verdict == Verdict.Valid), Is.AtLeast(passing * Campaigns));
        Assert.That(results.Count(one => one.Seconds <= seconds), Is.AtLeast(0.8 * Campaigns));
    }

    [TestCase(13, 1, false, 0.98)]
    [TestCase(13, 0.7, false, 0.5)]
    [TestCase(0, 1, true, 0.98)]
    [Category("Nightly")]
    public void A_further_bug_in_one_plan_is_blamed(int unlisted, double rate, bool isListed, double least) =>
        Assert.That(
            Simulate(unlisted, rate, isListed).Count(one => one.Verdict == Verdict.Invalid),
            Is.AtLeast(least * Campaigns));

    /// <summary>The verdict of each campaign, and the simulated length of its comparisons.</summary>
    /// <param name="unlisted">How many of the bugs, from the last, are in no list.</param>
    /// <param name="addedRate">The rate of a bug that only the candidate has.</param>
    /// <param name="isAddedListed">Whether the list still has that bug.</param>
    private static List<(Verdict Verdict, double Seconds)> Simulate(int unlisted, double addedRate, bool isAddedListed)
    {
        var (random, results) = (new Random(64), new List<(Verdict Verdict, double Seconds)>());
        while (results.Count < Campaigns)
        {
            var shown = Plans.Select((_, plan) => (Plan: plan, Run: Draw(plan, isBase: false)))
                .Where(first => !first.Run.Symptoms.IsEmpty)
                .ToList();
            var group = new ComparisonGroup(shown.Count);
            var elapsed = 0.0;
            var plans = shown.ToDictionary(first => group.Begin(first.Run, Plans[first.Plan]), first => first.Plan);
            var ends = new Dictionary<ComparisonTurn, double>();
            while (elapsed < Budget)
            {
                while (group.Next(ends.Keys) is { } next && ends.Count < Jobs)
                    ends[next] = elapsed + next.Runs.Seconds;
                if (ends.Count == 0 || group.IsWorse)
                    break;
                var turn = ends.Keys.MinBy(one => one.Runs.IsDecided ? 0 : ends[one])!;
                ends.Remove(turn, out var end);
                if (turn.Runs.IsDecided)
                    continue;
                elapsed = end;
                turn.Runs.Add(Draw(plans[turn.Runs], turn.IsBase), turn.IsBase);
            }

            results.Add((plans.Keys.Max(runs => runs.Conclude().Verdict), elapsed));
        }

        var times = results.Select(one => one.Seconds).Order().ToList();
        TestContext.Out.WriteLine($"unlisted {unlisted}, added {addedRate}: "
            + $"{string.Join(' ', results.CountBy(one => one.Verdict))}; "
            + $"median {times[Campaigns / 2]} s, p95 {times[Campaigns * 95 / 100]} s");
        return results;

        // The damage of a bug varies fourfold.
        RunSample Draw(int plan, bool isBase) => Clean with
        {
            Symptoms =
            [
                .. from bug in Bugs.Append((Rate: isBase ? 0 : addedRate, Plans: (int[])[5])).Index()
                   where bug.Item.Plans.Contains(plan) && random.NextDouble() < bug.Item.Rate
                   let isListed = bug.Index == Bugs.Length ? isAddedListed : bug.Index < Bugs.Length - unlisted
                   let cause = Stale with { Signature = $"{bug.Index}", IsAccepted = isListed }
                   from symptom in (Symptom[])[cause, Count($"kind {bug.Index}", random.Next(10, 40))]
                   select symptom,
            ],
        };
    }
}

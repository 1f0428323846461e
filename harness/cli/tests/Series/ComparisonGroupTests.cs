using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Series;
using static Elastickv.Jepsen.Cli.Tests.Series.Samples;

namespace Elastickv.Jepsen.Cli.Tests.Series;

/// <summary>Simulates pull-request campaigns, with the default budget, on a build with many bugs.</summary>
internal sealed class ComparisonGroupTests
{
    private const int Campaigns = 200;
    private const double Budget = 1800;

    /// <summary>The seconds of each plan.</summary>
    private static readonly int[] Plans = [90, 45, 15, 30, 20, 35, 25, 20, 20, 25, 40];

    /// <summary>The rate of each bug in the plans that can show it. No list has the last three.</summary>
    private static readonly (double Rate, int[] Plans)[] Bugs =
    [
        (1, [0, 3, 9, 10]), (1, [0, 7]), (1, [6]), (1, [7]), (0.9, [3]), (0.7, [5]), (0.5, [0, 6]), (0.5, [0, 1, 8]),
        (0.3, [10]), (0.1, [0, 4]), (1, [1]), (0.8, [0, 2, 4]), (0.05, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]),
    ];

    [Test]
    public void A_build_mostly_passes_against_itself([Values] bool hasList)
    {
        var verdicts = Simulate(hasList, addedRate: 0);

        Assert.That(verdicts.Count(verdict => verdict == Verdict.Invalid), Is.AtMost(0.01 * Campaigns));
        Assert.That(
            verdicts.Count(verdict => verdict == Verdict.Valid), Is.AtLeast((hasList ? 0.8 : 0.7) * Campaigns));
    }

    [TestCase(1, 0.98)]
    [TestCase(0.7, 0.5)]
    public void A_further_bug_in_one_plan_is_blamed(double rate, double least) => Assert.That(
        Simulate(hasList: false, rate).Count(verdict => verdict == Verdict.Invalid), Is.AtLeast(least * Campaigns));

    private static List<Verdict> Simulate(bool hasList, double addedRate)
    {
        var (random, verdicts, extraRuns) = (new Random(64), new List<Verdict>(), 0);
        while (verdicts.Count < Campaigns)
        {
            var shown = Plans.Select((_, plan) => (Plan: plan, Run: Draw(plan, isBase: false)))
                .Where(first => !first.Run.Symptoms.IsEmpty)
                .ToList();
            var group = new ComparisonGroup(shown.Count);
            var plans = shown.ToDictionary(first => group.Begin(first.Run, Plans[first.Plan]), first => first.Plan);
            for (var left = Budget; group.Next() is { } runs && left >= Plans[plans[runs]]; extraRuns++)
            {
                left -= Plans[plans[runs]];
                runs.Add(Draw(plans[runs], runs.IsTurnOfBase));
            }

            verdicts.Add(plans.Keys.Max(runs => runs.Conclude().Verdict));
        }

        var counts = string.Join(' ', verdicts.CountBy(verdict => verdict));
        TestContext.Out.WriteLine($"list {hasList}, added {addedRate}: {counts}, {extraRuns / Campaigns} extra runs");
        return verdicts;

        // The damage of a bug varies fourfold.
        RunSample Draw(int plan, bool isBase) => Clean with
        {
            Symptoms =
            [
                .. from bug in Bugs.Append((Rate: isBase ? 0 : addedRate, Plans: (int[])[5])).Index()
                   where bug.Item.Plans.Contains(plan) && random.NextDouble() < bug.Item.Rate
                   let isListed = hasList && bug.Index < Bugs.Length - 3
                   let cause = Stale with { Signature = $"{bug.Index}", IsAccepted = isListed }
                   from symptom in (Symptom[])[cause, Count($"kind {bug.Index}", random.Next(10, 40))]
                   select symptom,
            ],
        };
    }
}

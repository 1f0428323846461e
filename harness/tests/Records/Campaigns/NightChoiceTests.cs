using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

[TestFixture]
internal sealed class NightChoiceTests
{
    private static readonly TimeSpan Budget = TimeSpan.FromMinutes(10);

    [Test]
    public void Each_shard_nearly_fills_its_budget_without_exceeding_it([Range(1, 5)] int machines, [Values(1ul, 2ul, 3ul, 4ul)] ulong seed)
    {
        var chosen = NightChoice.Of([.. Round(seed), .. Round(seed + 1)], Budget, machines);

        foreach (var number in Enumerable.Range(1, machines))
            Assert.That(new Shard(number, machines).Of(chosen).Sum(run => CampaignTimes.Usual(run.Plan).TotalMinutes), Is.InRange(7, 10));
    }

    [Test]
    public void A_round_is_complete_before_the_next_begins()
    {
        var first = Round(1);

        var chosen = NightChoice.Of([.. Round(2), .. first], Budget, machines: 8);

        Assert.Multiple(() =>
        {
            Assert.That(chosen.Take(first.Count), Is.EquivalentTo(first));
            Assert.That(chosen, Has.Length.GreaterThan(first.Count));
        });
    }

    [Test]
    public void If_a_round_does_not_fit_every_run_is_still_chosen_on_some_night()
    {
        var names = Enumerable.Range(1, 30).SelectMany(seed => NightChoice.Of(Round((ulong)seed), Budget, machines: 1)).Select(run => run.Name);

        Assert.That(names.Distinct(), Is.EquivalentTo(Round(1).Select(run => run.Name)));
    }

    [Test]
    public void A_run_longer_than_the_budget_is_never_chosen()
    {
        var (least, runs) = (NightChoice.LeastFor(Round(1)), Round(1));

        Assert.Multiple(() =>
        {
            Assert.That(NightChoice.Of(runs, least, machines: 3).Select(run => run.Name), Is.EqualTo(["s1"]));
            Assert.That(NightChoice.Of(runs, least - TimeSpan.FromSeconds(1), machines: 3), Is.Empty);
        });
    }

    /// <summary>Half an hour of runs, from 20 to 115 seconds.</summary>
    private static List<CampaignRun> Round(ulong seed) => [.. Enumerable.Range(1, 20).Select(number => CampaignSample.Run($"s{number}", number * 5, seed))];
}

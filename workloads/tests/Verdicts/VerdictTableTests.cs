using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Tests.Verdicts;

[TestFixture]
internal sealed class VerdictTableTests
{
    [Test]
    public void More_evidence_against_the_candidate_never_improves_its_verdict()
    {
        foreach (var (observation, tally, listing) in Draw(seed: 1))
        {
            var ruling = Settle(observation, tally, listing);
            Tally[] worse =
            [
                tally.Add(isHit: true, isBaseHit: false),
                tally with { Hits = Math.Min(tally.Hits + 1, tally.Trials) },
                tally with { BaseHits = tally.BaseHits is null ? null : 0 },
            ];
            Assert.That(
                worse.Select(one => Settle(observation, one, listing)),
                Has.All.GreaterThanOrEqualTo(ruling),
                $"{observation}, {tally}, {listing}");
        }

        // The verdict after replays that show nothing more.
        static Ruling Settle(Observation observation, Tally tally, Listing listing) =>
            VerdictTable.Decide(observation, tally, listing) switch
            {
                Ruling.NeedsReplay => Settle(observation, tally.Add(isHit: false, isBaseHit: false), listing),
                var ruling => ruling,
            };
    }

    [Test]
    public void Replays_end()
    {
        foreach (var (observation, tally, listing) in Draw(seed: 3))
            Assert.That(VerdictTable.Decide(observation, tally with { Trials = 61 }, listing),
                Is.Not.EqualTo(Ruling.NeedsReplay));
    }

    [TestCase(Observation.Violation, 7, 1, 0, Listing.None, Ruling.Fails)]
    [TestCase(Observation.Violation, 7, 7, 1, Listing.None, Ruling.Passes)]
    [TestCase(Observation.Violation, 1, 1, 1, Listing.Fixed, Ruling.Fails)]
    [TestCase(Observation.StepChange, 7, 1, 0, Listing.None, Ruling.Passes)]
    [TestCase(Observation.StepChange, 7, 2, 0, Listing.None, Ruling.NeedsReplay)]
    [TestCase(Observation.StepChange, 40, 3, 0, Listing.None, Ruling.Unknown)]
    [TestCase(Observation.StepChange, 20, 7, 0, Listing.None, Ruling.Fails)]
    public void The_counts_decide(
        Observation observation, int trials, int hits, int baseHits, Listing listing, Ruling ruling) =>
        Assert.That(VerdictTable.Decide(observation, new(trials, hits, baseHits), listing), Is.EqualTo(ruling));

    private static IEnumerable<(Observation Observation, Tally Tally, Listing Listing)> Draw(ulong seed)
    {
        var random = new SeededRandom(seed);
        for (var round = 0; round < 5000; round++)
        {
            var trials = 1 + random.Next(random.Next(2) == 0 ? 10 : 60);
            int?[] baseHits = [null, 0, 0, random.Next(trials + 1)];
            var tally = new Tally(trials, random.Next(trials + 1), random.Pick(baseHits));
            yield return (random.Pick(Enum.GetValues<Observation>()), tally, random.Pick(Enum.GetValues<Listing>()));
        }
    }
}

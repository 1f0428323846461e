using Elastickv.Jepsen.Mutants.Planting;
using Elastickv.Jepsen.Mutants.Reports;

namespace Elastickv.Jepsen.Mutants.Tests.Reports;

public sealed class ScoreTests
{
    [TestCase(81, 100, 1000, "81.0 % (72.2 to 87.5)", true)]
    [TestCase(50, 100, 1000, "50.0 % (40.4 to 59.6)", false)]
    [TestCase(84, 100, 100, "84.0 %", false)]
    [TestCase(85, 100, 100, "85.0 %", true)]
    public void Only_a_sampled_score_gets_a_confidence_interval(int noticed, int tried, int population, string told, bool keeps)
    {
        var score = new Score(noticed, tried, population);

        Assert.That((score.ToString(), score.Meets(0.85)), Is.EqualTo((told, keeps)));
    }

    [Test]
    public void Each_part_has_its_own_seeded_sample_and_threshold()
    {
        var all = Enumerable.Range(0, 100).Select(number => new Mutant(number, $"{number:x8}", number < 40 ? "Disks/Nonces/One.cs" : "Disks/Keys/Two.cs", 1, "a", "b")).ToList();

        var parts = Part.Draw(all, ["Disks", "Disks/Nonces/"], sample: 30, seed: 1);

        Assert.That(parts.Select(part => (part.Population, part.Drawn.Count, part.Bar)), Is.EqualTo([(100, 30, 0.85), (40, 30, 0.95)]));
        Assert.That(parts[0].Drawn, Is.EqualTo(Part.Draw(Enumerable.Reverse(all), ["Disks"], 30, seed: 1)[0].Drawn).And.Not.EquivalentTo(Part.Draw(all, ["Disks"], 30, seed: 2)[0].Drawn));
    }
}

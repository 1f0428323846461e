namespace Elastickv.Jepsen.Mutants.Tests.Specimens;

/// <summary>What <see cref="MutationRunTests"/> has tried on the specimen's mutants.</summary>
public sealed class SpecimenTests
{
    [TestCase(1, 2)]
    [TestCase(5, 6)]
    public void It_counts(int number, int next) => Assert.That(Specimen.Next(number), Is.EqualTo(next));

    [Test]
    public void It_is_sound() => Assert.That(Specimen.IsSound(), Is.True);
}

using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Mutants.Tests.Planting;

/// <summary>Part of <c>make mutants</c>, not of <c>make test</c>: Stryker's mutated assembly exists only while tests run, so the one test that Stryker is given copies it.</summary>
[Category("Measurement")]
public sealed class Keeper
{
    [Test]
    public void Keeps_the_mutated_checker()
    {
        var (checker, folder) = (typeof(Verdict).Assembly.Location, Environment.GetEnvironmentVariable("ELASTICKV_JEPSEN_PLANTED"));
        Assume.That(folder, Is.Not.Null, "only make mutants has a use for it");
        File.Copy(checker, Path.Combine(folder!, Path.GetFileName(checker)), overwrite: true);
    }
}

using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Nemesis.Tests;

/// <summary>Plans as earlier versions of the suite made and wrote them.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class StoredPlanTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    /// <summary>A seed is how people tell each other of a run: whatever changes in the code, it must mean the same.</summary>
    [TestCase("seed-7")]
    [TestCase("seed-1-packets")]
    [TestCase("seed-3-short")]
    public void A_seed_reproduces_its_stored_plan(string name)
    {
        var stored = Read(name);

        var plan = PlanGenerator.Generate(stored.Seed, stored.Settings, FaultCatalogue.All);

        Assert.That(PlanText.Of(plan with { Version = stored.Version }), Is.EqualTo(File.ReadAllText(_file)));
    }

    [TestCase("stored-version-1", 1, "pause", "partition-leader", "wipe-sidecar")]
    [TestCase("stored-version-2", 2, "partition-leader")]
    public void A_plan_of_an_earlier_version_is_read_and_written_as_it_was(string name, int version, params string[] faults)
    {
        var plan = Read(name);

        Assert.Multiple(() =>
        {
            Assert.That(plan.Version, Is.EqualTo(version));
            Assert.That(plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name).Distinct(), Is.EquivalentTo(faults));
            Assert.That(PlanText.Of(plan).TrimEnd(), Is.EqualTo(File.ReadAllText(_file).TrimEnd()));
        });
    }

    private Plan Read(string name)
    {
        using (var fixture = typeof(StoredPlanTests).Assembly.GetManifestResourceStream(name)!)
        using (var file = File.Create(_file))
            fixture.CopyTo(file);
        return PlanFile.Read(_file, FaultCatalogue.All);
    }
}

using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Plans.Scenarios;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class ScriptTests
{
    private readonly Script _script = new(3, 7);

    [Test]
    public void Each_script_step_waits_for_the_previous_one()
    {
        _script.RollOut(RolloutAction.Bootstrap).Do(new FakeKill(), 0.5, FaultTarget.Leader).RollOut(RolloutAction.EnableStorageEnvelope);

        Assert.That(_script.Steps.Select(step => $"{step.Id} after {string.Join(',', step.When.After)} {step.When.Delay.TotalSeconds}"), Is.EqualTo(new[]
        {
            "confirm-capability after  0",
            "bootstrap after confirm-capability 0",
            "f1 after bootstrap 0",
            "f1-end after f1 0.5",
            "enable-storage-envelope after f1-end 0",
        }));
    }

    [Test]
    public void A_wait_applies_to_the_next_step_only()
    {
        _script.RollOut(RolloutAction.Bootstrap).Grow(10).Grow(5).Elect().Pause(1);
        _script.Do(new FakeKill(), 0, "n1");

        Assert.That(_script.Steps[^2].When, Is.EqualTo(new Trigger { After = _script.Steps[^2].When.After, Entries = 15, Leader = true, Delay = TimeSpan.FromSeconds(1) }));
        Assert.That(_script.Steps[^1].When.Entries, Is.Zero);
    }

    [TestCase(0, ExpectedResult = "bootstrap 0")]
    [TestCase(300, ExpectedResult = "rest-2 300")]
    public string A_wait_at_the_end_is_kept(int entries)
    {
        _script.RollOut(RolloutAction.Bootstrap).Grow(entries).Finish();

        return $"{_script.Steps[^1].Id} {_script.Steps[^1].When.Entries}";
    }

    [Test]
    public void A_fault_during_a_step_starts_at_its_first_call_and_the_next_step_waits_for_both()
    {
        _script.RollOutAmid(new FakeKill(), 0.012, 0, FaultTarget.Leader).RollOut(RolloutAction.Bootstrap);

        Assert.Multiple(() =>
        {
            Assert.That(_script.Steps[1].When.During, Is.EqualTo(RolloutAction.ConfirmCapability));
            Assert.That(_script.Steps[1].When.Delay, Is.EqualTo(TimeSpan.FromMilliseconds(12)));
            Assert.That(_script.Steps[^1].When.After, Is.EquivalentTo(new[] { RolloutAction.ConfirmCapability, "f1-end" }));
        });
    }
}

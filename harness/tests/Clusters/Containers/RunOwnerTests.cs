using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Containers;

internal sealed class RunOwnerTests
{
    [Test]
    public void A_run_owner_round_trips_through_its_label() => Assert.That(RunOwner.Parse(RunOwner.Own.ToString()), Is.EqualTo(RunOwner.Own));

    [Test]
    public void This_process_is_not_dead() => Assert.That(RunOwner.Own.IsDead, Is.False);

    [Test]
    public void An_owner_whose_process_id_was_reused_is_dead() =>
        Assert.That((RunOwner.Own with { Process = new ProcessIdentity(Environment.ProcessId, 1) }).IsDead, Is.True);

    [Test]
    public void An_owner_on_another_machine_is_not_considered_dead() =>
        Assert.That(new RunOwner("elsewhere", new ProcessIdentity(Environment.ProcessId, 1)).IsDead, Is.False);

    [TestCase(null)]
    [TestCase("")]
    [TestCase("a/b/c")]
    public void An_invalid_label_parses_to_null(string? text) => Assert.That(RunOwner.Parse(text), Is.Null);
}

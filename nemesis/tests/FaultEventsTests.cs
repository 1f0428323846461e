using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests;

[TestFixture]
internal sealed class FaultEventsTests
{
    [TestCase("pause", FaultActions.Pauses | FaultActions.Disconnects | FaultActions.SparesOthers)]
    [TestCase("snapshot-lag", FaultActions.Disconnects | FaultActions.SparesOthers)]
    [TestCase("partition-ring", FaultActions.Partitions | FaultActions.Disconnects)]
    [TestCase("make-leader", FaultActions.TransfersLeadership)]
    [TestCase("incapable-member", FaultActions.CallsAdmin | FaultActions.Disconnects)]
    [TestCase("disk-full", FaultActions.FailsWrites | FaultActions.Disconnects)]
    [TestCase("slow-link", FaultActions.None)]
    public void A_fault_records_what_it_does(string name, FaultActions actions) => Assert.That(
        FaultEvents.Began("f1", FaultCatalogue.All.Single(fault => fault.Name == name)).Actions,
        Is.EqualTo(actions));
}

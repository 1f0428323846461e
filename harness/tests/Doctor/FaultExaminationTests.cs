using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Doctor;

internal sealed class FaultExaminationTests
{
    [TestCase(true)]
    [TestCase(false)]
    public void An_unsupported_fault_is_listed_with_its_reason_and_remedy(bool delays)
    {
        var findings = FaultExamination.Examine([new FakeKill(), new FakeDelay()], new MachineAbilities(Delays: delays, Packets: true)).ToList();

        Assert.That(findings[0], Is.EqualTo(new Examination("faults", Grade.Good, delays ? "2 of 2 can be injected" : "1 of 2 can be injected")));
        Assert.That(
            findings.Skip(1),
            Is.EqualTo(delays ? [] : (Examination[])[new Examination("faults", Grade.Limited, "cannot inject delay: nothing can be late", "buy a slower cable")]));
    }
}

using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Sidecars;

internal sealed class RebuiltSidecarsTests
{
    [TestCase(2, "n1", 9, false, true)]
    [TestCase(3, "n1", 9, false, false)]
    [TestCase(1, "n2", 9, false, false)]
    [TestCase(1, "n1", 10, false, false)]
    [TestCase(1, "n1", 9, true, false)]
    public void A_rebuilt_sidecar_must_have_the_lost_keys_unless_the_leader_lagged_or_keys_retired(int second, string node, int applied, bool isRetiring, bool isFound)
    {
        var findings = RebuiltSidecars.Judge(
        [
            new RunEvent(0, RunEventKind.RolloutBegin, isRetiring ? "retire-storage" : "bootstrap", [], null),
            new RunEvent(second * 1_000_000_000L, RunEventKind.Note, RunNote.SidecarLost, [node], $"{node}: 1=1, 2=1, 3=1; applied {applied}"),
            new RunEvent(2_000_000_000, RunEventKind.Note, RunNote.SidecarRebuilt, ["n1"], "n1: 3=2; applied 9"),
        ]).ToList();

        const string Said = "rebuilt-without-key: the sidecar that n1 rebuilt from its leader at 2.0 s is missing key 1 and 2, which the lost sidecar had";
        Assert.That(findings.Said().SingleOrDefault(), Is.EqualTo(isFound ? Said : null));
        Assert.That(findings.Select(Sketch.Whereabouts), Is.All.EqualTo("n1 keys.1"));
    }
}

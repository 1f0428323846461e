using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

internal sealed class NonceCheckerLimitsTests
{
    [Test]
    public void Nonces_beyond_the_limit_give_an_inconclusive_finding()
    {
        var run = Sketch.Run(Sketch.Node("n1").WithSnapshot(150, Sketch.Writer(1, "n1"), Sketch.Sealed("a", 5), Sketch.Sealed("a", 6), Sketch.Sealed("a", 7)));

        var result = new NonceChecker(most: 1).Check(run, CancellationToken.None);

        Assert.That(result.Findings.Said(), Is.EqualTo(["too-many-nonces? 2 nonces beyond the limit of 1 were not compared"]));
        Assert.That((result.Checker, result.Looked["writers"]), Is.EqualTo(("nonces", 1L)));
    }

    [TestCase(100, false, true)]
    [TestCase(101, false, false)]
    [TestCase(100, true, false)]
    public void Shared_ciphertext_is_reported_only_if_the_node_applied_the_log_since_the_cutover(int first, bool hasInstalled, bool isFound)
    {
        var node = Sketch.Node("n2", [.. Sketch.Empty(first, first), new ForgedEntry(2, 150, []) { IsSnapshot = hasInstalled }])
            .WithSnapshot(150, [Sketch.Writer(1, "n1"), .. Enumerable.Range(1, 20).Select(version => Sketch.Sealed("a", (ulong)version))]);

        Assert.That(new NonceChecker().Check(Sketch.Run(node), CancellationToken.None).Findings.SingleOrDefault()?.Kind, Is.EqualTo(isFound ? "shared-ciphertext" : null));
    }
}

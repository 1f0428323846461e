using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Explanations;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

internal sealed class PerClusterCheckerTests
{
    [TestCase("a", Verdict.Invalid, "cluster a: wrong")]
    [TestCase("b", Verdict.Invalid, "cluster b: wrong")]
    [TestCase("c", Verdict.Valid, null)]
    public void A_violation_in_any_cluster_decides_the_verdict(string cluster, Verdict verdict, string? message)
    {
        var disk = new Disk("n1").With("data/n1/fsm.db/CURRENT", [1]).Image;
        var run = TestRun.Of([disk with { Cluster = "a" }, disk with { Cluster = "b" }], []);

        var result = new PerClusterChecker(new Rejecting(cluster)).Check(run, CancellationToken.None);

        Assert.That((result.Verdict, result.Findings.SingleOrDefault()?.Message), Is.EqualTo((verdict, message)));
    }

    private sealed class Rejecting(string cluster) : IChecker
    {
        public string Name => "c";

        public CheckResult Check(RunRecord run, CancellationToken cancellationToken) =>
            EvidenceSketch.Result(run.Disks.Single().Cluster == cluster ? [new Finding("nonce-reused", "wrong")] : []);
    }
}

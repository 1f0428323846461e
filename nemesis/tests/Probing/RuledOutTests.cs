using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Tests.Probing;

internal sealed class RuledOutTests : FaultFixture
{
    [TestCase("probe transaction attempt capability peer 127.0.0.1:9: connect: connection refused", true)]
    [TestCase("learners are disabled", false)]
    public void Only_a_refusal_of_the_absent_member_rules_a_probe_out(string refusal, bool isRuledOut)
    {
        var prober = new Prober(Scene, "membership-race", Cluster.Nodes[0], CancellationToken.None);
        var added = Prober.Classify(new GrpcException(GrpcStatus.Unknown, refusal));

        var result = prober.IsRuledOut(OperatorProbes.MemberChange, new("absent", "127.0.0.1:9", true), added);

        Assert.That(result, Is.EqualTo(isRuledOut));
        Assert.That(
            Events.All.Any(entry => entry.Data is ProbeAnswered { Result: ProbeResult.Unsupported }),
            Is.EqualTo(isRuledOut));
    }
}

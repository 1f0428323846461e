using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Promises;

internal sealed class OtherRefusalTests
{
    private const string Pending = "raft engine: membership change blocked by pending config change";

    [TestCase(ProbeResult.Refused, ExpectedResult = Verdict.Valid)]
    [TestCase(ProbeResult.Accepted, ExpectedResult = Verdict.Invalid)]
    public Verdict A_follower_may_refuse_a_change_for_any_reason(ProbeResult result) =>
        Check(OperatorProbes.AtFollower, result, Pending);

    [TestCase(Pending, ExpectedResult = Verdict.Unknown)]
    [TestCase(Pending, "exceeds the 16-bit bound", ExpectedResult = Verdict.Valid)]
    [TestCase("cluster is not bootstrapped", ExpectedResult = Verdict.Invalid)]
    public Verdict Another_reason_is_no_evidence_for_a_guard(params string[] answers) =>
        Check(Probes.WideEpoch, ProbeResult.Refused, answers);

    private static Verdict Check(Probe probe, ProbeResult result, params string[] answers)
    {
        var sketch = new RunSketch();
        foreach (var answer in answers)
            sketch.Event(1, EffectObserved.Kind, "fault", "n2", new ProbeAnswered(result, answer) { Probe = probe.Name });
        return sketch.Check(new ProbeChecker()).Verdict;
    }
}

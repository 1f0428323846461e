using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class KnownStartTests
{
    [TestCase(9, 10, 1u, 0, "epoch-behind", ExpectedResult = true)]
    [TestCase(10, 10, 1u, 0, "epoch-behind", ExpectedResult = false)]
    [TestCase(8, 9, 1u, 0, "epoch-behind", ExpectedResult = false)]
    [TestCase(9, 10, 3u, 0, "epoch-behind", ExpectedResult = false)]
    [TestCase(9, 10, 1u, 1, "epoch-behind", ExpectedResult = false)]
    [TestCase(9, 10, 1u, 0, "nonce-reused", ExpectedResult = false)]
    public bool A_replayed_bootstrap_explains_only_epoch_0_under_its_keys(
        int applied, int last, uint key, int epoch, string kind)
    {
        byte[] bootstrap = [4, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 2, .. new byte[8]];
        var line = $"INFO: newRaft 1 [term: 2, commit: {applied}, applied: {applied}, lastindex: {last}]";
        var node = Sketch.Node("n1", Sketch.Entry(10, bootstrap)).WithFile("node.log", Encoding.UTF8.GetBytes(line));
        var kept = new EpochsKept(
            ImmutableSortedDictionary<uint, ushort>.Empty.Add(key, (ushort)epoch),
            ImmutableSortedDictionary<uint, uint>.Empty);
        var run = Sketch.Run(node) with
        {
            Nodes = ["n1"],
            Timeline = new RunSketch().Event(5, RunEventKind.Note, EpochsKept.Note, "n1", kept).Run.Timeline,
        };
        var finding = new Finding(kind, "") { Node = "n1", Time = RunSketch.At(5), Key = $"keys.{key}.local_epoch" };
        CheckResult result = new("registry", Verdict.Invalid, [finding], ImmutableSortedDictionary<string, long>.Empty);
        var context = new ExplanationContext(
            new RunEvidence(run, [result], ClientRequest.Of), new("K-1", "K-1", []));

        context.Apply(new ReplayedBootstrapExplanation());

        return context.Excuses(finding);
    }
}

using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

/// <summary>Each acknowledged write has left one version, each failed one none, and nothing stands there twice.</summary>
internal sealed class VersionLedgerTests
{
    private const ulong Written = 225;

    [Test]
    public void A_write_that_took_effect_twice_is_found()
    {
        var cluster = new ForgedCluster();
        foreach (var node in cluster.Nodes)
            node.Snapshots[ForgedCluster.LastSnapshot].Add(Again(cluster, node));

        Expect(cluster.Run(), "value-twice", cluster.OperationAt(Written));
    }

    [Test]
    public void A_version_that_is_lost_on_all_nodes_is_found_though_a_newer_one_hides_it()
    {
        var cluster = new ForgedCluster();
        var canary = cluster.Canaries.Single(canary => canary.Key == ForgedCluster.KeyAt(Written));
        cluster.Canaries.Add(canary with { Value = cluster.Bytes(40), Phase = Phase.Phase2, Operation = 48, Acknowledgement = 49 });

        Expect(cluster.Run(), "lost-version", 48);
    }

    [Test]
    public void A_write_that_failed_for_its_client_and_took_effect_is_found()
    {
        var cluster = new ForgedCluster();
        var canary = cluster.Canaries.Single(canary => canary.Key == ForgedCluster.KeyAt(Written));
        var value = cluster.Canaries.FindIndex(other => other == canary);
        const string Text = "a-text-that-failed-7Gq2xLs9Zk3vB1nM8wRt5yPd";
        cluster.Canaries[value] = canary with { Value = System.Text.Encoding.UTF8.GetBytes(Text), Acked = false, Operation = null, Acknowledgement = null };
        foreach (var node in cluster.Nodes)
        {
            var body = Sealer.StringBody(cluster.Canaries[value].Value.Span);
            node.Row(canary.Key).Value = Sealer.Sealed(cluster.Keys[1], 1, node.NextNonce(), "!redis|str|" + canary.Key, ForgedCluster.TimestampAt(Written), body).Value;
        }

        var invoke = new Operation { Index = 900, Time = 1, Process = 1, Type = OperationType.Invoke, Function = FunctionName.Write, Key = canary.Key, Value = OperationValue.Of(Text) };
        var run = cluster.Run() with { History = new History([invoke, invoke with { Index = 901, Time = 2, Type = OperationType.Fail }]) };

        Expect(run, "failed-value", 900);
    }

    /// <summary>The version that a disk holds may be that of the first write: then it does not show that the node knew of what came before the second.</summary>
    [Test]
    public void A_value_written_again_after_the_capture_gives_no_finding()
    {
        var cluster = new ForgedCluster();
        var canary = cluster.Canaries.Single(canary => canary.Key == ForgedCluster.KeyAt(Written));
        cluster.Canaries.Add(canary with { Value = cluster.Bytes(40), Operation = 10_000, Acknowledgement = 10_001 });
        cluster.Canaries.Add(canary with { Operation = 10_002, Acknowledgement = 10_003 });

        Assert.That(new EnvelopeChecker().Check(cluster.Run(), CancellationToken.None).Findings, Is.Empty);
    }

    private static ForgedRow Again(ForgedCluster cluster, ForgedNode node)
    {
        var value = cluster.Canaries.Single(canary => canary.Key == ForgedCluster.KeyAt(Written)).Value;
        return Sealer.Sealed(cluster.Keys[1], 1, node.NextNonce(), "!redis|str|" + ForgedCluster.KeyAt(Written), ForgedCluster.TimestampAt(Written) + 9, Sealer.StringBody(value.Span));
    }

    private static void Expect(RunRecord run, string kind, long operation)
    {
        var result = new EnvelopeChecker().Check(run, CancellationToken.None);

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
            Assert.That(result.Findings.Select(finding => (finding.Kind, finding.Node)), Is.EquivalentTo(new[] { (kind, "n1"), (kind, "n2"), (kind, "n3") }));
            Assert.That(result.Findings[0].Operations, Is.EqualTo(new[] { operation }));
        });
    }
}

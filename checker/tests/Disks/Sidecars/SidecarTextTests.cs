using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Sidecars;

/// <summary>Each text names what is wrong, where it is.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class SidecarTextTests
{
    private readonly ForgedCluster _cluster = new();

    [Test]
    public void A_different_key_on_the_first_node_does_not_mark_other_rows_as_broken()
    {
        Rewrap("n1", _cluster.Bytes(32));

        Assert.That(new EnvelopeChecker().Check(_cluster.Run(), CancellationToken.None).Findings.Select(finding => finding.Kind), Has.None.EqualTo("envelope-broken"));
    }

    [TestCase(true, "holds the same key 1, but wrapped differently")]
    [TestCase(false, "holds different key material for key 1 than")]
    public void A_rewrapped_key_is_distinguished_from_a_different_key(bool isSame, string text)
    {
        Rewrap("n2", isSame ? _cluster.Keys[1] : _cluster.Bytes(32));

        Assert.That(Findings().Where(finding => finding.Kind == "sidecar-differs").Select(finding => finding.Message), Has.Some.Contains(text));
    }

    [Test]
    public void A_parse_error_is_reported_with_its_offset()
    {
        _cluster["n2"].SidecarEdits!.Add(("\"keys\": {", "\"keys\": !"));

        var place = _cluster.SidecarText(1).IndexOf("\"keys\": {", StringComparison.Ordinal) + "\"keys\": ".Length;
        Assert.That(Findings().Single(finding => finding.Kind == "sidecar-illegal").Offset, Is.InRange(place - 2, place));
    }

    private void Rewrap(string node, byte[] key) =>
        _cluster[node].SidecarEdits!.Add((Convert.ToBase64String(_cluster.Wrapped[1]), Convert.ToBase64String(Sealer.Wrap(_cluster.Kek, key, _cluster.Bytes(12)))));

    private IEnumerable<Finding> Findings() => new SidecarChecker().Check(_cluster.Run(), CancellationToken.None).Findings;
}

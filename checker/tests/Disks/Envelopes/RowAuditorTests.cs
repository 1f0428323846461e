using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class RowAuditorTests
{
    [Test]
    public void Rows_are_counted_by_how_they_are_stored()
    {
        var result = Check(Sketch.Node("n1").WithSnapshot(100, Sketch.Sealed("a", 5), Sketch.Compressed("b", 5, [1, 0, 9]), Sealer.Clear("c", 5, [1, 0])));

        Assert.That(result.Findings, Is.Empty);
        Assert.That((result.Looked["rows"], result.Looked["opened-rows"], result.Looked["opened-rows-key-1"]), Is.EqualTo((3L, 2L, 2L)));
    }

    [Test]
    public void Encrypted_rows_require_a_sidecar_with_the_storage_envelope_enabled([Values] bool isShown) => Assert.That(
        Check(Sketch.Node("n1").WithSidecar("true", isShown ? "true" : "false").WithStore(Sketch.Sealed("a", 5))).Findings.Said().SingleOrDefault(),
        Is.EqualTo(isShown ? null : "sealed-too-early: the row of a on n1 is encrypted, although no sidecar has the storage envelope enabled"));

    [Test]
    public void A_clear_value_is_compared_with_what_clients_wrote() => Assert.That(
        Check(Sketch.Node("n1").WithStore(Sealer.Clear("!redis|str|k", 5, Sealer.StringBody("other"u8))), Written()).Findings.Said(),
        Is.EqualTo(["foreign-value: the row of !redis|str|k on n1 holds a value that no client wrote to this key"]));

    /// <summary>Nine bytes are promised, and the three with which a string begins follow.</summary>
    [Test]
    public void A_value_that_only_partly_decompresses_is_not_compared() => Assert.That(
        Check(Sketch.Node("n1").WithStore(Sketch.Compressed("!redis|str|k", 5, [9, 2 << 2, 0xFF, 1, 0])), Written()).Findings.Select(found => found.Kind),
        Is.EqualTo(["envelope-compression", "control-dark"]));

    [Test]
    public void A_row_without_a_version_is_named_by_its_whole_key() =>
        Assert.That(SuggestedLines.Of([Check(Sketch.Node("n1").WithStore(Sketch.Meta("else", 1)))]).Single().Names,
            Is.EqualTo(["_meta_else"]));

    private static Canary Written() => new(Phase.Phase0, "k", new byte[40], Acked: false);

    private static CheckResult Check(ForgedNode node, params Canary[] written) =>
        new EnvelopeChecker().Check(Sketch.Run(node) with { Canaries = [.. written] }, CancellationToken.None);
}

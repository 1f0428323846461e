using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Keys;

internal sealed class KeyRingTests
{
    [TestCase(1U, 10, true)]
    [TestCase(2U, 20_000, true)]
    [TestCase(3U, 10, false)]
    [TestCase(4U, 10, false)]
    public void Every_key_that_any_sidecar_has_under_an_id_is_tried_and_no_other(uint bytesOf, int length, bool opens)
    {
        var sidecar = ForgedSidecar.Of("n1").Sidecar;
        using var ring = new KeyRing();
        ring.Add(sidecar, wrapped => Sketch.Run().Unwrap(wrapped.Span));
        ring.Add(
            sidecar with { Keys = sidecar.Keys.SetItem(1, sidecar.Keys[2]).SetItem(2, sidecar.Keys[3]) },
            wrapped => Sketch.Run().Unwrap(wrapped.Span));

        var isOpen = ring.TryOpen(ring.Find(1)!, new Envelope(Sealer.Envelope(Sketch.Key(bytesOf), 1, new byte[12], new byte[length], [])), [], out var plain);

        Assert.That((isOpen, plain.Length, ring.Keys.Count), Is.EqualTo((opens, opens ? length : 0, 4)));
    }

    [Test]
    public void A_disposed_key_ring_cannot_decrypt()
    {
        var keys = Sketch.Keys();

        keys.Dispose();

        Assert.That(
            () => keys.Ring.TryOpen(keys.Ring.Find(1)!, new Envelope(RawBytes.Filled(40, 1)), [], out _),
            Throws.InstanceOf<ObjectDisposedException>());
    }
}

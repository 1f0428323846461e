using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Envelopes;

internal sealed class EnvelopeTests
{
    [Test]
    public void The_shortest_envelope_holds_nothing()
    {
        var bytes = Sealer.Envelope(Filled(32), 7, Sealer.Nonce(0xab, 2, 3), [], []);

        Assert.That((Envelope.Fits(bytes), Envelope.Fits(bytes.AsMemory(1))), Is.EqualTo((true, false)));
        Assert.That(Nonce.Parse(new Envelope(bytes).NonceBytes).ToString(), Is.EqualTo("00ab.2.3"));
    }

    [Test]
    public void A_key_is_unwrapped_only_whole_and_under_its_own_KEK()
    {
        var wrapped = Sealer.Wrap(Filled(32), Noise(32), new byte[12]);

        Assert.That(KeyWrap.Unwrap(Filled(32), wrapped), Is.EqualTo(Noise(32)));
        Assert.That(new[] { KeyWrap.Unwrap(Noise(32), wrapped), KeyWrap.Unwrap(Filled(31), wrapped), KeyWrap.Unwrap(Filled(32), [.. wrapped, 0]) }, Is.All.Null);
    }

    [TestCase("", ExpectedResult = 0UL)]
    [TestCase("foobar", ExpectedResult = 0x85944171f73967e8)]
    public ulong The_id_of_a_node_is_the_FNV_hash_of_its_name(string name) => FullNodeId.Of(name);

    [Test]
    public void SealedHeader_sets_the_encrypted_flag_and_keeps_the_expiry()
    {
        Assert.That(AssociatedData.SealedHeader(Hex("05 0102030405060708")), Is.EqualTo(Hex("02 0102030405060708")));
    }
}

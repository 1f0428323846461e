using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

internal sealed class CompressedBodyTests
{
    [TestCase(0, "010007", "010007")]
    [TestCase(1, "010007", "07")]
    [TestCase(1, "00", "")]
    [TestCase(1, "", null)]
    [TestCase(1, "020007", null)]
    [TestCase(1, "FFFFFFFF0F", null)]
    public void A_flagged_body_is_decompressed_if_complete_and_within_the_size_limit(byte flag, string held, string? body)
    {
        ReadOnlySpan<byte> plain = Convert.FromHexString(held);

        var isUnpacked = CompressedBody.TryUnpack(new Envelope(new byte[] { 1, flag }), ref plain);

        Assert.That(isUnpacked ? Convert.ToHexString(plain) : null, Is.EqualTo(body));
    }
}

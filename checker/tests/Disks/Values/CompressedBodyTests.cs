using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

public sealed class CompressedBodyTests
{
    [TestCase(0, "010007", "010007")]
    [TestCase(1, "010007", "07")]
    [TestCase(1, "00", "")]
    [TestCase(1, "", null)]
    [TestCase(1, "020007", null)]
    [TestCase(1, "FFFFFFFF0F", null)]
    public void What_is_flagged_is_unpacked_if_it_is_whole_and_not_too_long(byte flag, string held, string? body)
    {
        ReadOnlySpan<byte> plain = Convert.FromHexString(held);

        var isUnpacked = CompressedBody.TryUnpack(new Envelope(new byte[] { 1, flag }), ref plain);

        Assert.That(isUnpacked ? Convert.ToHexString(plain) : null, Is.EqualTo(body));
    }
}

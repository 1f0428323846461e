using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class LetterSetTests
{
    [Test]
    public void A_run_does_not_extend_past_the_end_of_the_span([Values(0, 10, 61, 100)] int before)
    {
        byte[] text = [.. new byte[before], .. "abcd"u8, .. new byte[200]];

        Assert.That(Alphabets.Base32.IndexOfRun(text.AsSpan(0, before + 3), 4), Is.EqualTo(-1));
        Assert.That(Alphabets.Base32.IndexOfRun(text.AsSpan(0, before + 4), 4), Is.EqualTo(before));
    }
}

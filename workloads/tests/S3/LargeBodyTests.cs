using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.S3;

namespace Elastickv.Jepsen.Workloads.Tests.S3;

internal sealed class LargeBodyTests
{
    private const int Size = 4096;
    private static readonly LargeBody Body = new(Size);
    private static readonly string Canaries = new string('a', CanaryCodec.TextLength) + new string('b', CanaryCodec.TextLength);

    [Test]
    public void An_intact_body_shortens_back_to_its_canaries()
    {
        var parts = Body.Expand(Canaries);

        Assert.That(parts.Select(part => part.Length), Is.EqualTo(new[] { Size, CanaryCodec.TextLength }));
        Assert.That(Body.Shorten(string.Concat(parts)), Is.EqualTo(Canaries));
    }

    [Test]
    public void Swapped_stale_or_missing_chunks_are_detected()
    {
        var body = string.Concat(Body.Expand(Canaries));
        var older = string.Concat(Body.Expand("c" + Canaries[1..]));
        string[] damaged =
        [
            body[..1024] + body[2048..3072] + body[1024..2048] + body[3072..],
            body[..1024] + older[1024..2048] + body[2048..],
            body[..1024] + body[2048..],
            "",
        ];

        Assert.That(damaged.Select(Body.Shorten), Has.None.EqualTo(Canaries).And.Unique);
    }
}

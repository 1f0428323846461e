using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class TextHashTests
{
    [Test]
    public void Every_byte_and_the_length_affect_the_upper_half_of_the_hash()
    {
        var texts = new List<byte[]>();
        for (var length = 0; length < 20; length++)
        {
            texts.Add(new byte[length]);
            for (var at = 0; at < length; at++)
                texts.Add([.. new byte[at], (byte)'a', .. new byte[length - at - 1]]);
        }

        Assert.That(texts.Select(text => TextHash.Of(text) >> 32).ToHashSet(), Has.Count.EqualTo(texts.Count));
    }
}

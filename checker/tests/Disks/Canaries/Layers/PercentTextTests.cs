using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class PercentTextTests
{
    [TestCase("%41", "A")]
    [TestCase("a%00%fFz", "a\0\u00FFz")]
    [TestCase("%%41%4", "%A%4")]
    [TestCase("a+b%2B", "a+b+", "a b+")]
    public void Bytes_are_decoded_and_plus_signs_read_in_both_ways(string text, params string[] plain) =>
        Assert.That(Views.Of(PercentText.Decode, text), Is.EqualTo(plain.Select(view => ("percent encoding", 0, view))));

    [Test]
    public void Without_an_encoded_byte_there_is_no_view([Values("a41", "100%", "%4", "%4g", "%g4")] string text) => Assert.That(Views.Of(PercentText.Decode, text), Is.Empty);
}

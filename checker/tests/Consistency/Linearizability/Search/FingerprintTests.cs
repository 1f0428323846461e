using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

internal sealed class FingerprintTests
{
    /// <summary>The first two numbers of the reference generator from the seed 0.</summary>
    [TestCase(0x9E3779B97F4A7C15UL, 0xE220A8397B1DCDAFUL)]
    [TestCase(0x3C6EF372FE94F82AUL, 0x6E789E6AA1B965F4UL)]
    public void Bits_are_mixed_as_by_SplitMix64(ulong state, ulong number) => Assert.That(Fingerprint.Mix(state), Is.EqualTo(number));

    [Test]
    public void Calls_states_and_obligations_have_codes_of_their_own()
    {
        var codes = Enumerable.Range(0, 100).SelectMany(number => new[] { Fingerprint.OfCall(number), Fingerprint.OfState(number), Fingerprint.OfObligation(number) });

        Assert.That(codes.ToHashSet(), Has.Count.EqualTo(300));
    }
}

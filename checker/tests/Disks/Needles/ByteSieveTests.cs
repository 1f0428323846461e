using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class ByteSieveTests
{
    [Test]
    public void Exactly_the_members_are_kept_in_their_order([Values(0, 1, 60, 400, 5000)] int draws)
    {
        var random = new Random(draws);
        var (sieve, members) = (new ByteSieve(), new byte[draws]);
        random.NextBytes(members);
        Array.ForEach(members, sieve.Add);
        for (var length = 0; length < 200; length++)
        {
            var (text, kept) = (new byte[length], new byte[length]);
            random.NextBytes(text);

            Assert.That(kept[..sieve.Keep(text, kept)], Is.EqualTo(text.Where(one => members.Contains(one))));
        }
    }
}

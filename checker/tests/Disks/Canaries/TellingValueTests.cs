using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class TellingValueTests
{
    [Test]
    public void A_value_is_distinctive_if_its_first_64_bytes_have_an_estimated_32_bits_of_entropy()
    {
        var random = new Random(3);
        for (var round = 0; round < 400; round++)
        {
            var word = random.GetItems(Scans.Noise(random.Next(1, 7), round), random.Next(3, 40));
            var value = Enumerable.Range(0, random.Next(16, 80)).Select(i => (byte)(word[i % word.Length] + (round % 5 == 0 ? i : 0))).ToArray();
            var bits = Bits([.. value.Take(64)]);

            if (Math.Abs(bits - 32) > 1e-6)
                Assert.That(DistinctiveValue.Is(value), Is.EqualTo(bits > 32), Convert.ToHexString(value));
        }
    }

    /// <summary>Four letters equally often are two bits a byte; the first has fourteen different triples, the second thirteen.</summary>
    [TestCase("aabadahbbdbhddhh", true)]
    [TestCase("aabaabdbbhddhhdh", false)]
    public void Exactly_32_bits_are_enough(string value, bool tells) => Assert.That(DistinctiveValue.Is(Encoding.ASCII.GetBytes(value)), Is.EqualTo(tells));

    private static double Bits(byte[] value) =>
        Math.Min(Entropy(value), Entropy([.. value.Zip(value[1..], (one, next) => (byte)(next - one))])) * (value.Zip(value[1..], value[2..]).Distinct().Count() + 2);

    private static double Entropy(byte[] bytes) => bytes.CountBy(one => one).Select(count => (double)count.Value / bytes.Length).Sum(share => -share * Math.Log2(share));
}

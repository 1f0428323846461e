using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class GuessableKeyTests
{
    private static readonly Dictionary<string, byte[]> Keys = new(StringComparer.Ordinal)
    {
        ["zeros"] = new byte[32],
        ["text"] = Scans.Late,
        ["doubled"] = [.. Scans.Noise(16), .. Scans.Noise(16)],
        ["padded"] = [.. Scans.Noise(24), .. new byte[8]],
        ["counter"] = [.. Enumerable.Range(0, 32).Select(index => (byte)(index * 7))],
    };

    [Test]
    public void A_data_key_with_a_pattern_is_one_violation_and_no_leak(
        [Values("zeros", "text", "doubled", "padded", "counter")] string name)
    {
        var cluster = new ForgedCluster();
        cluster.Wrapped[1] = Sealer.Wrap(cluster.Kek, Keys[name], cluster.Bytes(12));
        var run = cluster.Run();

        var result = Scans.Check(run with { Disks = run.Disks.Add(Scans.NewDisk("n4").With("old", Keys[name]).Image) });

        Assert.That(result.Violations.Select(finding => finding.Kind), Is.EqualTo(["key-guessable"]));
    }

    [Test]
    public void Random_keys_have_no_pattern() =>
        Assert.That(Scans.Noise(32 * 20_000).Chunk(32).Select(GuessableKey.FindPattern).OfType<string>(), Is.Empty);

    [Test]
    public void A_dummy_KEK_is_not_found_in_a_preallocated_file()
    {
        var run = Scans.Run([Scans.NewDisk().With("0.tmp", new byte[4096])]) with { Kek = new byte[32] };

        Assert.That(Scans.Check(run).Verdict, Is.EqualTo(Verdict.Valid));
    }
}

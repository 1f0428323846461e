using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>A value of 200 bytes shares a part with another one, which may be on the disks.</summary>
internal sealed class MovedNeedlesTests
{
    private static readonly byte[] Value = Scans.Noise(200);

    [TestCase(0, 100, 0, 68)]
    [TestCase(0, 190, 0, 136)]
    [TestCase(100, 200, 136, 67)]
    [TestCase(1, 200, 136, 0)]
    public void The_needle_moves_to_where_two_values_differ(int from, int to, int needle, int moved)
    {
        byte[][] others = [Value[from..to], [7, .. Value[from..to], 7], [.. Enumerable.Reverse(Value[from..to])]];

        foreach (var shared in others.Select(other => Separate(other, Phase.Phase1, needle)))
            Assert.That((shared.Index.Offset(1), shared.Ambiguous[1]), Is.EqualTo((moved, false)));
    }

    [Test]
    public void A_value_within_an_earlier_one_keeps_its_needle_and_takes_that_phase()
    {
        var shared = Separate([.. Value, 7], Phase.Phase0, 0);

        Assert.That((shared.Index.Offset(1), shared.Ranks[1]), Is.EqualTo((0, shared.Ranks[0])));
    }

    [Test]
    public void A_value_of_the_same_or_an_unknown_phase_moves_nothing([Values(Phase.Phase2, "other")] string phase) =>
        Assert.That(Separate(Value[..100], phase, 0).Index.Offset(1), Is.Zero);

    private static SharedBytes Separate(byte[] other, string phase, int needle)
    {
        Canary[] values =
        [
            Scans.Written(other, phase: phase), Scans.Written(Value),
            Scans.Written(Scans.Late, phase: Phase.RotatedRaft),
        ];
        return new SharedBytes(
            [.. values.Select(value => new Marker(value.Value, value, Secret: null))],
            [new(other.AsMemory(0, 64), 0), new(Value.AsMemory(needle, 64), needle), new(Scans.Late, 0)],
            new PlacementRules([.. TestRun.Rollout]));
    }
}

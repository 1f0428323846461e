using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>One rotten bit in what a checksum covers is damage, whatever it seems to say: it never proves that anybody did wrong, and it is named with its place.</summary>
[Category("Slow")]
internal sealed class BitRotTests
{
    private static readonly string[] Phases = [Phase.Phase0, Phase.Bootstrapped, Phase.Phase1, Phase.Phase2, Phase.RotatedStorage, Phase.RotatedRaft];

    [Test]
    public void Bit_rot_in_a_checksummed_file_of_a_real_node_is_inconclusive_and_not_a_violation([Values("/wal/", ".fsm", "000004.log", "000002.log")] string file, [Values(1, 2, 3)] int seed)
    {
        var run = TestRun.Of(
            [Captured.Image("rotated")], RealNode.ReadCanaries("captures/canaries.jsonl.gz"), Phases, RealNode.Kek);

        Rot(run, 0, file, new Random(seed), times: 4);
    }

    [Test]
    public void Bit_rot_in_the_log_or_snapshot_of_one_node_is_inconclusive_and_not_a_violation([Values("/wal/", ".fsm")] string file, [Values(1, 2, 3)] int seed) =>
        Rot(new ForgedCluster().Run(), 1, file, new Random(seed), times: 6);

    private static void Rot(RunRecord run, int disk, string file, Random random, int times)
    {
        var image = run.Disks[disk];
        var files = image.Files.Where(other => other.Path.Contains(file, StringComparison.Ordinal) && !other.Path.EndsWith(".tmp", StringComparison.Ordinal)).ToList();
        for (var round = 0; round < times; round++)
        {
            var rotten = files[random.Next(files.Count)];
            var bytes = Captured.Bytes(rotten);
            var used = bytes.AsSpan().LastIndexOfAnyExcept((byte)0) + 1;
            if (used == 0)
                continue;
            var at = random.Next(used);
            bytes[at] ^= (byte)(1 << random.Next(8));
            var files2 = image.Files.Replace(rotten, rotten with { Open = () => new MemoryStream(bytes, writable: false) });

            var results = DiskAudit.Run(run with { Disks = run.Disks.SetItem(disk, image with { Files = files2 }) }, CancellationToken.None);

            var violations = results.SelectMany(result => result.Findings).Where(finding => !finding.IsDoubt).Select(finding => $"{finding.Kind}: {finding.Message}");
            Assert.That(violations, Is.Empty, $"bit at {at} of {rotten.Path}");
            if (at < used / 2)
                Assert.That(results.SelectMany(result => result.Findings).Select(finding => finding.File), Does.Contain(rotten.Path), $"damage at {at} of {rotten.Path}");
        }
    }
}

using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>For 256 ms of wall time the versions in row keys look like headers of zlib streams: none of them is one.</summary>
internal sealed class FalseStreamTests
{
    private const int Rows = 20_000;
    private static readonly byte[] Control = "a-value-of-phase-0-g7Qx9Lw2Zk"u8.ToArray();

    [TestCase(0x789C)]
    [TestCase(0x7801)]
    [TestCase(0x78DA)]
    public void Row_versions_that_resemble_compression_headers_give_few_streams_and_no_findings(int header)
    {
        var snapshot = Snapshot(header);
        var streams = new List<(int Offset, Packing Packing)>();
        CompressedStreams.Find(snapshot, streams);

        var disk = new Disk("n1").With("data/n1/fsm-snap/0000000000000190.fsm", snapshot);
        var result = new CanaryScanChecker().Check(TestRun.Of([disk.Image], [new Canary(Phase.Phase0, "control", Control, Acked: true)]), CancellationToken.None);

        Assert.That(streams, Has.Count.LessThan(Rows / 10), "what is unpacked takes time");
        Assert.That(result.Findings, Is.Empty);
    }

    private static byte[] Snapshot(int header)
    {
        var random = new Random(7);
        var rows = Enumerable.Range(0, Rows).Select(i =>
        {
            var body = new byte[90];
            random.NextBytes(body);
            return Sealer.Clear($"!redis|str|r{i % 50}", ~((0xFE5DUL << 48) | ((ulong)header << 32) | ((ulong)(i & 0xFF) << 24) | 0xFFFF00UL | (uint)(i >> 8)), body);
        });
        return ForgedSnapshot.Of(rows.Append(Sealer.Clear("!redis|str|control", 9, Control)));
    }
}

using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>Small runs with one value that must be found and one that may stand nowhere.</summary>
internal static class Scans
{
    public static readonly byte[] Control = "a-value-of-phase-0-g7Qx9Lw2Zk"u8.ToArray();
    public static readonly byte[] Late = "qT5vZ1mW8sRk3LxYb7NcWw2Hd9Fp4JeU"u8.ToArray();

    public static Disk NewDisk(string node = "n1", string label = "final") => new Disk(node, label).With("data/fsm.db/first", Control);

    public static Canary Written(byte[] value, string key = "k", string phase = Phase.Phase2) => new(phase, key, value, Acked: true);

    /// <summary>Without other values <see cref="Late"/> was written.</summary>
    public static RunRecord Run(Disk[] disks, params Canary[] written) =>
        TestRun.Of(disks.Select(disk => disk.Image), [Written(Control, "control", Phase.Phase0), .. written.DefaultIfEmpty(Written(Late))]);

    public static CheckResult Check(RunRecord run) => new CanaryScanChecker().Check(run, CancellationToken.None);

    /// <summary>What is said of a file with the name <c>old</c>.</summary>
    public static List<(long? Offset, string Message)> Of(byte[] content, params Canary[] written) =>
        [.. Check(Run([NewDisk().With("old", content)], written)).Findings.Select(finding => (finding.Offset, finding.Message))];

    public static byte[] Noise(int length, int seed = 1)
    {
        var bytes = new byte[length];
        new Random(seed).NextBytes(bytes);
        return bytes;
    }
}

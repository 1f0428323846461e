using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Fixtures;

/// <summary>
/// The beginning of the Raft log and the store of one real node in a stored run, as it wrote them, with its sidecar, the
/// KEK and the values written so far. The cut <c>envelope-v2</c> has three batches of the store and no log.
/// </summary>
internal sealed class RealCut
{
    private readonly byte[] _kek;

    /// <param name="name">One of <c>redis-mix</c>, <c>dynamodb</c>, <c>s3</c>, <c>envelope-v2</c>.</param>
    public RealCut(string name)
    {
        var image = Captured.Image(name);
        DiskFile File(string path) => image.Files.Single(file => file.Path == path);
        _kek = Captured.Bytes(File("kek"));
        using var canaries = File("canaries.jsonl").Open();
        Canaries = [.. CanaryReader.Read(canaries, name)];
        Disk = new SpoiledDisk(image, _kek);
    }

    public SpoiledDisk Disk { get; }

    public List<Canary> Canaries { get; }

    public RunRecord Run => TestRun.Of([Disk.Image], Canaries, [Phase.Phase0], _kek);

    public CheckResult Envelopes() => new EnvelopeChecker().Check(Run, CancellationToken.None);

    public CheckResult Replicas() => new ReplicaChecker().Check(Run, CancellationToken.None);
}

using Elastickv.Jepsen.Checker.Disks.Accounts;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

internal sealed class DiskAuditTests
{
    [Test]
    public void Every_checker_returns_a_named_result_even_without_disks() => Assert.That(
        DiskAudit.Run(Sketch.Run(), CancellationToken.None).Select(result => result.Checker),
        Is.SupersetOf(["envelopes", "nonces", "replicas", "writer-registry", "sidecars", "bytes"]));

    [Test]
    public void States_are_compared_with_the_log_and_logs_with_each_other()
    {
        var node = Sketch.Node("n1", Sketch.Put(2, "a", [1])).WithSnapshot(2, Sealer.Clear("a", Sketch.Version(2), [2]), Sealer.Clear("b", 5, []));

        var result = new ReplicaChecker().Check(Sketch.Run(node, Sketch.Node("n2", Sketch.Empty(2, 2))), CancellationToken.None);

        Assert.That(result.Findings.Select(found => found.Kind), Is.EqualTo(["log-not-applied", "row-not-logged", "log-differs", "nothing-compared"]));
        Assert.That((result.Looked["states"], result.Findings[^1].Message), Is.EqualTo((1L, "no two nodes have store states that can be compared")));
    }

    [Test]
    public void Writers_are_counted_in_the_files_of_Pebble_and_in_the_log()
    {
        var result = new RegistryChecker().Check(Sketch.Run(Sketch.Node("n1", Sketch.Register(5, 1, "n1", 1)).WithStore(Sketch.Writer(1, "n1"))), CancellationToken.None);

        Assert.That((result.Looked["registry-rows"], result.Looked["registrations"]), Is.EqualTo((1L, 1L)));
    }

    [TestCase(15, Verdict.Valid)]
    [TestCase(16, Verdict.Unknown)]
    public void Every_data_byte_is_counted_once_and_sixteen_random_bytes_are_inconclusive(int count, Verdict verdict)
    {
        byte[] random = [.. Enumerable.Range(200, count).Select(value => (byte)value), 0];
        var wal = new ForgedWal();
        var disk = new Disk("n1").With(Sketch.Wal, wal.ToArray(64)).With("stray", random).With("empty", []).With("node.log", random).With("core", random);

        var result = new AccountChecker().Check(Sketch.RunOf(disk.Image), CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(verdict));
        Assert.That(result.Looked.Select(one => $"{one.Key} {one.Value}"), Is.EqualTo(["files 2", "left-behind 0", $"parsed {wal.Length}", $"unexplained {count}", "zeros 65"]));
    }

    [Test]
    public void An_unreadable_stray_file_is_inconclusive()
    {
        var run = Sketch.RunOf(new DiskImage("n1", "final", [new DiskFile("stray", 4096, () => throw new IOException("gone"))]));

        Assert.That(new AccountChecker().Check(run, CancellationToken.None).Findings.Said(), Is.EqualTo(["unreadable? stray of n1 cannot be read: gone"]));
    }
}

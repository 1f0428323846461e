using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class BackupCheckerTests
{
    private const string Value = "redis/db_0/strings/k.bin";

    [Test]
    public void A_copied_snapshot_is_decrypted_but_not_compared()
    {
        var result = Check(Sketch.Node("n1").WithFile("copy.fsm", ForgedSnapshot.Of([Sketch.Sealed("a", 5)])));

        Assert.That(result.Findings, Is.Empty);
        Assert.That(result.Looked["opened-rows"], Is.EqualTo(1));
        result.NotTested.Select(gap => $"{gap.Name}: {gap.Why}").Append(string.Join(' ', result.Looked))
            .AssertSnapshot();
    }

    [TestCase(true, "envelope-broken")]
    [TestCase(false, "damaged? unreadable?")]
    public void A_modified_row_is_a_violation_only_in_an_intact_file(bool isIntact, string kinds)
    {
        var bytes = ForgedSnapshot.Of([Sketch.Sealed("a", 5)]);
        bytes[^5] ^= 1;

        Check(Sketch.Node("n1").WithFile("copy.fsm", isIntact ? ForgedSnapshot.WithFooter(bytes[..^4]) : bytes))
            .AssertKinds(kinds);
    }

    [Test]
    public void An_unlisted_row_of_a_copy_is_named() =>
        Check(Sketch.Node("n1").WithFile("copy.fsm", ForgedSnapshot.Of([Sketch.Sealed("!new|a", 5)])))
            .AssertOff(BlindChecks.KnownRows);

    [TestCase(Phase.Phase1, false, false, "control-dark?")]
    [TestCase(Phase.Phase0, false, false, "")]
    [TestCase(Phase.Phase1, true, false, "key-not-known?")]
    [TestCase(Phase.Phase1, false, true, "")]
    public void Backups_alone_need_an_encrypted_row(string phase, bool isEncrypted, bool hasNode, string kinds)
    {
        var row = isEncrypted ? Sketch.Sealed("a", 5) : Sealer.Clear("a", 5, [1]);
        var backup = new Disk("backup").With("copy.fsm", ForgedSnapshot.Of([row])).With("notes.txt", [1]).Image;
        var run = hasNode ? Sketch.RunOf(backup, Sketch.Node("n1").Image("final")) : Sketch.RunOf(backup);

        Check(run with { PhasesReached = [phase] }).AssertKinds(kinds);
    }

    [TestCase("ab", 1, "")]
    [TestCase("cd", 1, "part-missing?")]
    [TestCase("ab", 2, "unreadable?")]
    public void An_offload_manifest_needs_its_snapshot(string digest, int version, string kinds)
    {
        var manifest = $$"""{ "schema_version": {{version}}, "payload": { "sha256": "{{digest}}" } }""";
        var disk = new Disk("backup").With("v1/groups/1/snapshots/9-2.json", Encoding.UTF8.GetBytes(manifest))
            .With("v1/payloads/ab.fsm", ForgedSnapshot.Of([]));

        Check(Sketch.RunOf(disk.Image)).AssertKinds(kinds);
    }

    [Test]
    public void A_dump_is_inconclusive_without_the_written_values([Values("", "dump/")] string root) =>
        Check(Sketch.RunOf(new Disk("backup").With(root + Value, [1]).Image)).AssertKinds("cleartext-dump?");

    [Test]
    public void A_dump_is_listed_as_unencrypted_with_its_own_files()
    {
        string[] files = [Value, "MANIFEST.json", "dynamodb/a", "s3/a", "sqs/a", "other/a", "notes.txt"];
        var disk = files.Aggregate(new Disk("backup"), (all, path) => all.With($"dump/{path}", [1]));

        var result = Check(Sketch.RunOf(disk.With("else/s3/b", [1]).Image));

        Assert.That(result.Looked["dump-files"], Is.EqualTo(5));
        Assert.That(result.NotTested.Single().Reason, Is.EqualTo(UntestedReason.Unsupported));
        result.NotTested.Select(gap => $"{gap.Name}: {gap.Why}").AssertSnapshot();
    }

    [TestCase(1, "  " + Value, "")]
    [TestCase(2, "  " + Value, "part-missing?")]
    [TestCase(1, "  redis/gone", "part-missing?")]
    [TestCase(1, "", "unreadable?")]
    public void A_dump_must_match_its_checksums(byte content, string name, string kinds)
    {
        var disk = new Disk("backup").With(Value, [content])
            .With("CHECKSUMS", Encoding.UTF8.GetBytes(Convert.ToHexStringLower(SHA256.HashData([1])) + name));

        Check(Sketch.RunOf(disk.Image) with
        {
            Canaries = [new(Phase.Phase0, "k", new byte[40], Acked: true)],
            PhasesReached = [Phase.Phase1],
        }).AssertKinds(kinds);
    }

    private static CheckResult Check(ForgedNode node) => Check(Sketch.Run(node));

    private static CheckResult Check(RunRecord run) => new BackupChecker().Check(run, CancellationToken.None);
}

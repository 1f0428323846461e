using System.Collections.Immutable;
using System.IO.Compression;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class LifeBugsTests
{
    private const string Sealed = "lone, bootstrap, enable-storage, write";
    private const string Restarted = "pair, bootstrap, enable-storage, restart";
    private const string TwoRestarts = "lone, bootstrap, restart, enable-storage, write, restart";

    private const string OldEpoch =
        "peer-stops: apply registration: writer-registry local_epoch rollback at dek_id full_node_id";

    private const string NoSidecar = "kv/fsm: apply rotation: applier: read sidecar for rotation: encryption: "
        + "read sidecar \"enc/keys.json\": open enc/keys.json: no such file or directory";

    private const string Behind = "encryption startup guard: local_epoch rollback: sidecar local_epoch=1 < registry "
        + "last_seen_local_epoch=9 (full_node_id=0x8b37b07b558d4c0 dek_id=9) before startup bump; sidecar must be at "
        + "least registry before BumpLocalEpoch advances it: encryption: sidecar local_epoch for the active storage "
        + "DEK is at or below the local writer-registry's last_seen_local_epoch, which would replay the GCM nonce";

    private static ImmutableArray<KnownIssue> Shipped => KnownIssueFile.ShippedIssues;

    /// <summary>A leader that had just been cut off accepted a call in one trial of two pull requests.</summary>
    [Test]
    public void Every_repeatable_violation_of_1b8cafce2_has_an_open_bug()
    {
        using var packed = typeof(LifeBugsTests).Assembly.GetManifestResourceStream("violations-1b8cafce2.tsv.gz")!;
        using var text = new StreamReader(new GZipStream(packed, CompressionMode.Decompress));
        var all = text.ReadToEnd().Split('\n').Select(line => line.Split('\t')).ToList();
        var open = Shipped.RemoveAll(issue => issue.IsFixed);

        Assert.That(all, Has.Count.EqualTo(67));
        Assert.That(
            all.Where(one => one[1] != LifeViolations.Unconfirmed)
                .Where(one => LifeBugs.Find(open, Life.Parse(one[0]), one[1]) is null)
                .Select(one => string.Join(": ", one)),
            Is.Empty);
    }

    [Test]
    public void Every_violation_of_the_real_node_is_attributed()
    {
        var all = RecordedLives.All.SelectMany(
            one => one.Value[LifeOutcome.Violations], (one, found) => (one.Key, found)).ToList();

        Assert.That(all, Has.Count.GreaterThan(500));
        Assert.That(all.Where(one => LifeBugs.Find(Shipped, Life.Parse(one.Key), one.found) is null), Is.Empty);
    }

    [TestCase("lone, bootstrap, restart", "U-05")]
    [TestCase("lone, bootstrap, rotate-raft, restart", "U-05")]
    [TestCase("lone, bootstrap, enable-raft, write, restart, restart, restart", "U-05")]
    [TestCase("lone, bootstrap, snapshot, restart", "U-04")]
    [TestCase("pair, restart, bootstrap, enable-storage, rotate-storage, restart", "U-06")]
    [TestCase("pair, restart, bootstrap, enable-raft, stop-follower, rotate-raft, snapshot, restart", "U-11")]
    [TestCase($"{Sealed}, delete sidecar", "U-12")]
    [TestCase($"{Sealed}, restart without sidecarPath", "U-15")]
    [TestCase("pair, restart, restart without enabled, bootstrap, enable-storage", "U-55")]
    [TestCase("lone, bootstrap, enable-raft, enable-storage, write, old sidecar @2, write", "U-63")]
    [TestCase("lone, write, delete store", "U-24")]
    [TestCase($"{Sealed}, old store @2, retry", "U-118 U-24")]
    [TestCase("pair, restart, bootstrap, enable-storage, enable-raft, delete sidecar+store", "U-119")]
    [TestCase("pair, restart, bootstrap, enable-storage, snapshot, restart raised, old sidecar+store+log @3", "U-149")]
    [TestCase("lone, write, restart wrong-groups", "U-120")]
    public void A_recorded_life_names_its_bugs(string life, string ids) => Assert.That(
        RecordedLives.All[life][LifeOutcome.Violations].Select(
            found => LifeBugs.Find(Shipped, Life.Parse(life), found)?.Id)
            .Distinct(StringComparer.Ordinal),
        Is.EquivalentTo(ids.Split(' ')));

    [Test]
    public void No_recorded_violation_is_attributed_without_a_trigger(
        [Values($"{Sealed}, restart, write", "pair, bootstrap, enable-raft, lead", $"{Sealed}, restart wrong-kek")] string life)
    {
        var all = RecordedLives.All.Values.SelectMany(outcome => outcome[LifeOutcome.Violations])
            .Distinct(StringComparer.Ordinal);

        Assert.That(all.Where(found => LifeBugs.Find(Shipped, Life.Parse(life), found) is not null), Is.Empty);
    }

    [TestCase("lone, write, delete store", "lost-put")]
    [TestCase($"{Sealed}, old sidecar @1, write", "cleartext-in-store")]
    [TestCase($"{Sealed}, restart, write, old sidecar @3, write", "storage-nonce-reused")]
    [TestCase("pair, bootstrap, enable-storage, replace", "storage-nonce-reused")]
    [TestCase("pair, bootstrap, enable-raft, join, lead", "peer-stops: raft envelope: integrity check failed")]
    [TestCase("lone, bootstrap, restart", "stops: another error")]
    public void A_bug_covers_only_its_own_violations(string life, string violation) =>
        Assert.That(LifeBugs.Find(Shipped, Life.Parse(life), violation), Is.Null);

    [TestCase($"{TwoRestarts}, write", "storage-nonce-reused", "U-05")]
    [TestCase($"{Sealed}, restart, write, restart, write", "storage-nonce-reused", null)]
    [TestCase($"{Restarted}, delete sidecar+store+log, lead", OldEpoch, "U-124")]
    [TestCase($"{Restarted} alone, restart, old sidecar+store+log @2", OldEpoch, "U-124")]
    [TestCase($"{Restarted}, rotate-raft, old sidecar+store+log @3", OldEpoch, null)]
    [TestCase($"{Restarted}, replace", OldEpoch, null)]
    [TestCase($"{Sealed}, old sidecar+log @1, retry, retry, write", "cleartext-in-store", "U-125")]
    [TestCase("lone, bootstrap, enable-raft, old sidecar+log @1, retry, retry, write", "cleartext-in-log", "U-125")]
    [TestCase($"{Sealed}, old sidecar+log @2, retry, retry, write", "cleartext-in-store", null)]
    [TestCase($"{Sealed}, edit storage-key-unset, write", "cleartext-in-store", "U-127")]
    public void A_violation_of_a_longer_life_needs_its_trigger(string life, string violation, string? id) =>
        Assert.That(LifeBugs.Find(Shipped, Life.Parse(life), violation)?.Id, Is.EqualTo(id));

    [TestCase("pair, bootstrap, join, enable-storage", NoSidecar, "U-18")]
    [TestCase("pair, bootstrap, replace, rotate-raft", NoSidecar, "U-18")]
    [TestCase("pair, stop-follower, bootstrap, snapshot, restart, enable-raft", NoSidecar, "U-11")]
    [TestCase("pair, join, bootstrap, enable-storage", NoSidecar, null)]
    [TestCase(TwoRestarts, Behind, "U-05")]
    [TestCase($"{Sealed}, restart, write, restart", Behind, null)]
    public void A_real_exit_needs_its_trigger(string life, string error, string? id) =>
        Assert.That(LifeBugs.Find(Shipped, Life.Parse(life), $"stops: {ErrorSignature.Of(error)}")?.Id, Is.EqualTo(id));

    [Test]
    public void The_shipped_list_is_valid() => Assert.DoesNotThrow(() => LifeBugs.Validate(Shipped, "shipped"));

    [TestCase(".*", "stops", "lone, restart", "matches every life")]
    [TestCase("(", "stops", "lone, restart", "in the lives of K-1")]
    [TestCase("restart", "explodes", "lone, restart", "a violation is unknown")]
    [TestCase("restart", "stops", "lone, reboot", "not a step")]
    [TestCase("restart", "stops", "lone, write", "does not match")]
    public void A_wrong_entry_is_refused(string trigger, string shows, string life, string message)
    {
        var issue = new KnownIssue("K-1", "link") { Lives = [new(trigger) { Shows = [shows], Shortest = [life] }] };

        Assert.That(() => LifeBugs.Validate([issue], "list"), Throws.TypeOf<MalformedInputException>()
            .With.Message.Contains(message));
    }
}

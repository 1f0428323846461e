using System.Collections.Immutable;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Disks.Leftovers;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tests.Points;

[TestFixture]
internal sealed class LeftoverTests
{
    private const string Store = "data/n2/fsm.db-pebble-native-7/000002.log";
    private static readonly byte[] Value = SHA256.HashData("value"u8);
    private static readonly NodeStarted Started = new(StartResult.Ready);

    [TestCase(Store, ExpectedResult = "store")]
    [TestCase("data/n2/group-2/fsm.db-sst-checkpoint-7/1.sst", ExpectedResult = "snapshot")]
    [TestCase("data/n2/fsm-snap/123.fsm.tmp", ExpectedResult = "snapshot")]
    [TestCase("encryption/keys.json.tmp", ExpectedResult = "sidecar")]
    [TestCase("encryption/keys.json", ExpectedResult = null)]
    [TestCase("data/n2/fsm.db/000002.log", ExpectedResult = null)]
    [TestCase("data/n2/fsm-snap/0000000000000259.fsm", ExpectedResult = null)]
    [TestCase("data/n2/wal/0.tmp", ExpectedResult = null)]
    public string? A_temporary_copy_that_a_kill_left_is_a_finding(string file) =>
        Check(file, [], Killed(file["data/".Length..]), Started).SingleOrDefault()?.Variant;

    [TestCase("data/n2/etcd-raft-peers.bin.tmp-123", ExpectedResult = "etcd-raft-peers.bin.tmp-*")]
    [TestCase("encryption/.encryption-probe-45.tmp", ExpectedResult = ".encryption-probe-*.tmp")]
    [TestCase("encryption/keys.json.tmp", ExpectedResult = null)]
    [TestCase("data/n2/wal/0.tmp", ExpectedResult = null)]
    public string? Other_temporary_files_are_named(string file) => TemporaryPath.FindScratch(file);

    [Test]
    public void A_snapshot_still_being_written_by_the_last_process_is_not_a_leftover() =>
        Assert.That(
            Check("data/n2/fsm-snap/9.fsm.tmp", [], Killed(), Started, new ReplicaObserved(5, 5, 0, 0)), Is.Empty);

    [Test]
    public void A_node_that_never_recovered_has_no_leftover_findings() =>
        Assert.That(Check(Store, [], Killed(Store["data/".Length..])), Is.Empty);

    [TestCase(5UL, ExpectedResult = 1)]
    [TestCase(4UL, ExpectedResult = 0)]
    public int Without_points_a_second_store_counts_once_the_node_has_caught_up(ulong applied) =>
        Check(Store, [], Started, new ReplicaObserved(applied, 5, 0, 0)).Length;

    [TestCase(true)]
    [TestCase(false)]
    public void The_finding_says_whether_it_holds_cleartext(bool isClear) => Assert.That(
        Check(Store, isClear ? Value : new byte[32], Killed(Store["data/".Length..]), Started).Single().Message,
        Does.Contain(isClear ? "holds cleartext" : "no cleartext"));

    private static KilledAtPoint Killed(params string[] files) => new(new PointSite("a.go:f:os.Rename", "a.go", 1))
    {
        Temporary = [.. files.Select(file => TemporaryPath.Find(file)?.Path).OfType<string>()],
    };

    private static ImmutableArray<Finding> Check(string file, byte[] content, params EventData[] events) =>
        new LeftoverChecker().Check(
            new RunRecord
            {
                History = new History([]),
                Timeline = [.. events.Select((data, time) => RunEvent.Of(time, "", StartReason.Restart, ["n2"], data))],
                Disks = [new DiskImage("n2", CaptureLabel.Final, [DiskFile.Of(file, content)])],
                Canaries = [new Canary(Phase.Phase0, "k", Value, Acked: true)],
                PhasesReached = [Phase.Phase0, Phase.Phase1],
            },
            default).Findings;
}

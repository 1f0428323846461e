using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>Values that tell less than a random one: written twice, plain, or the same as something that may be seen.</summary>
internal sealed class DistinctValueTests
{
    private const string Store = "data/n1/fsm.db/000004.sst-part";
    private static readonly byte[] Control = "a-value-of-phase-0-g7Qx9Lw2Zk"u8.ToArray();

    [Test]
    public void A_rewritten_value_may_appear_wherever_its_first_write_allows() =>
        Assert.That(Judge("qT5vZ1mW8sRk3LxY", Phase.Phase0, Phase.RotatedRaft).Verdict, Is.EqualTo(Verdict.Valid));

    [Test]
    public void A_cleartext_value_written_only_after_the_cutover_is_a_leak() => Assert.That(Judge("qT5vZ1mW8sRk3LxY", Phase.Phase1, Phase.RotatedRaft).Verdict, Is.EqualTo(Verdict.Invalid));

    [TestCase("\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0", "canary-too-plain")]
    [TestCase("aaaaaaaaaaaaaaaaaaaaaaaa", "canary-too-plain")]
    [TestCase("abcdefghijklmnopqrstuvwxyz", "canary-too-plain")]
    [TestCase("testtesttesttesttesttest", "canary-too-plain")]
    [TestCase("storage_envelope_cutover_index", "canary-visible")]
    [TestCase("user:4711:session:8812", "canary-visible")]
    public void A_value_that_could_be_on_disk_for_another_reason_is_inconclusive(string value, string kind)
    {
        var result = Judge(value, Phase.Phase1);

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
            Assert.That(result.Findings.Select(finding => finding.Kind), Is.EqualTo(new[] { kind }));
        });
    }

    [TestCase("0123456789012345")]
    [TestCase("{\"id\":17,\"name\":\"Bo\"}")]
    public void A_JSON_text_is_distinctive_enough_to_search_for(string value) =>
        Assert.That(DistinctiveValue.Is(System.Text.Encoding.UTF8.GetBytes(value)), Is.EqualTo(value[0] == '{'));

    [TestCase("data/n1/wal/0000000000000000-0000000000000000.wal", Place.RaftLog)]
    [TestCase("data/n1/wal/heap.hprof", Place.Dump)]
    [TestCase("data/n1/wal/notes.txt", Place.Other)]
    [TestCase("data/n1/wal/copy/0000000000000000-0000000000000000.wal", Place.RaftLog)]
    [TestCase("core.4711", Place.Dump)]
    public void Only_WAL_segments_are_classified_as_the_Raft_log(string path, Place place) => Assert.That(Places.Of(path), Is.EqualTo(place));

    [TestCase("n1.log", true)]
    [TestCase("core.17", true)]
    [TestCase("n1.log", false)]
    [TestCase("core.17", false)]
    public void Logs_and_dumps_are_checked_unless_output_is_out_of_scope(string file, bool inScope)
    {
        var run = Run(file, "qT5vZ1mW8sRk3LxY", Phase.Phase1) with { OutputIsInScope = inScope };

        Assert.That(new CanaryScanChecker().Check(run, CancellationToken.None).Verdict, Is.EqualTo(inScope ? Verdict.Invalid : Verdict.Valid));
    }

    [Test]
    public void A_core_dump_is_also_recognized_by_its_header()
    {
        byte[] core = [0x7F, (byte)'E', (byte)'L', (byte)'F', 2, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 4, 0, 62, 0, .. new byte[40]];

        Assert.That(Places.Of(new Disk("n1").With("elastickv-crash", core).Image.Files[0]), Is.EqualTo(Place.Dump));
    }

    private static CheckResult Judge(string value, params string[] phases) => new CanaryScanChecker().Check(Run(Store, value, phases), CancellationToken.None);

    private static RunRecord Run(string file, string value, params string[] phases)
    {
        var bytes = System.Text.Encoding.UTF8.GetBytes(value);
        var disk = new Disk("n1").With("data/n1/fsm.db/first", Control).With(file, [1, 2, 3, .. bytes, 4, 5, 6]);
        return TestRun.Of(
            [disk.Image],
            [new Canary(Phase.Phase0, "control", Control, Acked: true), .. phases.Select(phase => new Canary(phase, "user:4711:session:8812", bytes, Acked: true))]);
    }
}

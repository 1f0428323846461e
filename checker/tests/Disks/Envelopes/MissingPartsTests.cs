using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>What the checker says a whole data folder lacks, word for word, and where each limit lies.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class MissingPartsTests
{
    private const string Wal = "data/n2/wal/0000000000000000-0000000000000000.wal";
    private const string PebbleLog = "data/n2/fsm.db/000004.log";
    private readonly ForgedCluster _cluster = new();

    public MissingPartsTests()
    {
        Node.Extra["data/n2/raft-engine"] = "etcd\n"u8.ToArray();
        Node.Extra["data/n2/etcd-raft-peers.bin"] = [];
        Node.Extra[PebbleLog] = Store(ForgedCluster.LastSnapshot);
        _cluster.FillLog();
    }

    private ForgedNode Node => _cluster["n2"];

    [Test]
    public void A_missing_store_is_inconclusive_and_names_its_node_and_capture()
    {
        Node.Extra.Remove(PebbleLog);

        var found = Check().Findings.Single(finding => finding is { Kind: "part-missing" } && finding.Message.Contains("its store (fsm.db)"));

        Assert.That(found.Message, Is.EqualTo("the disk of n2 (final) is missing its store (fsm.db): that part was not checked"));
        Assert.That((found.Node, found.Capture, found.IsDoubt), Is.EqualTo(("n2", "final", true)));
    }

    [Test]
    public void An_unreadable_file_is_inconclusive()
    {
        Node.Extra["data/n2/raft-engine"] = [0xff];

        var found = Check().Findings.Single(finding => finding.File == "data/n2/raft-engine");

        Assert.That((found.Kind, found.Message), Is.EqualTo(("unreadable", "data/n2/raft-engine of n2 cannot be read, so its contents were not checked")));
        Assert.That((found.Node, found.Capture, found.IsDoubt), Is.EqualTo(("n2", "final", true)));
    }

    /// <summary>Operations 5 to 7 are nowhere.</summary>
    [Test]
    public void A_gap_in_store_sequence_numbers_is_reported()
    {
        Node.Extra[PebbleLog] = new ForgedPebbleLog(4).Batch(1, [Applied(400), Applied(400), Applied(400), Applied(400)]).Batch(8, [Applied(400)]).ToArray();

        Assert.That(Lacks(), Does.Contain("3 operations of its store (sequence numbers 5 to 7)"));
    }

    /// <summary>Its log ends at 329, whatever tells that it got further.</summary>
    [TestCase("nothing")]
    [TestCase("store")]
    [TestCase("snapshot")]
    [TestCase("commit")]
    [TestCase("sidecar")]
    public void Applied_entries_missing_from_the_end_of_the_log_are_reported(string teller)
    {
        Node.Log.RemoveAll(entry => entry.Index > 329);
        Node.Commit = teller == "commit" ? 400UL : 329UL;
        Node.Extra[PebbleLog] = Store(teller == "store" ? 400UL : 329UL);
        if (teller != "snapshot")
            Node.Snapshots.Remove(ForgedCluster.LastSnapshot);
        if (teller == "sidecar")
            Node.SidecarEdits!.Add(("\"raft_applied_index\": 301", "\"raft_applied_index\": 400"));

        Assert.That(Lacks().Where(lack => lack.Contains("which it has applied")), Is.EqualTo(teller == "nothing" ? [] : (string[])["entries 330 to 400 of its Raft log, which it has applied"]));
    }

    [Test]
    public void A_missing_Raft_log_is_reported_once()
    {
        var run = _cluster.Run();
        var image = run.Disks.Single(disk => disk.Node == "n2");

        var lacks = Lacks(run with { Disks = run.Disks.Replace(image, image with { Files = image.Files.RemoveAll(file => file.Path == Wal) }) });

        Assert.That(lacks.Where(lack => lack.Contains("Raft log")), Is.EqualTo(new[] { "its Raft log (wal)" }));
    }

    /// <summary>A node that was stopped may have 64 entries at work.</summary>
    [TestCase(400UL, 400UL, false)]
    [TestCase(336UL, 400UL, false)]
    [TestCase(335UL, 400UL, true)]
    [TestCase(0UL, 400UL, false)]
    [TestCase(335UL, 0UL, true)]
    public void A_store_far_behind_its_committed_log_is_reported(ulong applied, ulong committed, bool isMissed)
    {
        Node.Extra[PebbleLog] = Store(applied);
        Node.Commit = committed == 0 ? null : committed;
        string[] missed = [$"its store's writes after index {applied} (its committed log or its snapshots reach index 400)"];

        Assert.That(Lacks().Where(lack => lack.Contains("writes after index")), Is.EqualTo(isMissed ? missed : []));
    }

    /// <summary>Its store is copied later than its log, and was cut short by whoever spoilt it.</summary>
    [Test]
    public void The_store_of_a_running_or_tampered_node_may_be_behind()
    {
        Node.Extra[PebbleLog] = Store(335);
        var run = _cluster.Run("early", "final");
        RunEvent[] events = [new(1, RunEventKind.Tampered, StartReason.OlderSidecar, ["n2"], null), new(2, RunEventKind.Capture, "final", ["n2"], null)];

        Assert.That(Messages(run).Where(message => message.Contains("writes after index")), Has.Exactly(1).Items.And.All.Contains("(final)"));
        Assert.That(Messages(run with { Timeline = [.. events] }).Where(message => message.Contains("writes after index")), Is.Empty);
    }

    /// <summary>Index 1 is where a group begins, and no snapshot is taken there.</summary>
    [TestCase(1UL, false)]
    [TestCase(2UL, true)]
    public void A_snapshot_referenced_by_the_log_is_reported_when_missing(ulong index, bool isMissed)
    {
        Node.Log.Insert(0, new ForgedEntry(1, index, []) { IsSnapshot = true });

        Assert.That(Lacks().Where(lack => lack.Contains("snapshot at index")), Is.EqualTo(isMissed ? [$"the Raft snapshot at index {index}, which its log refers to"] : Array.Empty<string>()));
    }

    private static (byte[] Key, byte[] Value) Applied(ulong index) => ("_meta_applied_index"u8.ToArray(), ForgedSnapshot.Little(index));

    /// <summary>A store that holds what the last snapshot does, and had applied an index, or notes none.</summary>
    private byte[] Store(ulong applied)
    {
        var rows = _cluster["n1"].Snapshots[ForgedCluster.LastSnapshot].Where(row => !row.Key.AsSpan().SequenceEqual("_meta_applied_index"u8)).Select(row => (row.Key, row.Value));
        return new ForgedPebbleLog(4).Batch(1, [.. rows, .. applied == 0 ? [] : ((byte[], byte[])[])[Applied(applied)]]).ToArray();
    }

    private CheckResult Check() => new EnvelopeChecker().Check(_cluster.Run(), CancellationToken.None);

    private static IEnumerable<string> Messages(RunRecord run) =>
        new EnvelopeChecker().Check(run, CancellationToken.None).Findings.Where(finding => finding.Kind == "part-missing").Select(finding => finding.Message);

    private List<string> Lacks(RunRecord? run = null) =>
        [
            .. Messages(run ?? _cluster.Run())
                .Select(message => message.Replace("the disk of n2 (final) is missing ", "", StringComparison.Ordinal)
                    .Replace(": that part was not checked", "", StringComparison.Ordinal)),
        ];
}

using System.Globalization;
using System.IO.Compression;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>The audit of a cluster that has retired a key, rewritten its values or replaced its KEK.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class FormerKeysTests
{
    private const ulong RetiredAt = 390;

    private readonly ForgedCluster _cluster = new();
    private readonly Dictionary<uint, byte[]> _keys;
    private readonly string _oldSidecar;
    private readonly byte[] _nextKek;

    public FormerKeysTests() =>
        (_keys, _oldSidecar, _nextKek) = (new(_cluster.Keys), _cluster.SidecarText(1), _cluster.Bytes(32));

    private ForgedNode Node => _cluster["n1"];

    [Test]
    public void Entries_under_a_retired_key_are_opened_if_any_record_has_the_key(
        [Values("timeline", "log", "nothing")] string record)
    {
        byte[] bootstrap = [4, 1, .. Wrapped(1), .. Wrapped(2), .. ForgedSnapshot.Big(0u)];
        foreach (var node in _cluster.Nodes.Where(_ => record == "log"))
            node.Log.Insert(0, new ForgedEntry(2, 10, Sealer.Proposal(9, bootstrap)));
        Retire(2);
        _cluster.FillLog();
        var run = Run(record == "timeline" ? [new KeysListed(_oldSidecar)] : []);

        var envelopes = new EnvelopeChecker().Check(run, CancellationToken.None);

        Assert.That(ListViolations(run, new EnvelopeChecker(), new SidecarChecker(), new RegistryChecker()), Is.Empty);
        Assert.That(envelopes.Looked.ContainsKey(EnvelopeChecker.OpenedEntries(2)), Is.EqualTo(record != "nothing"));

        byte[] Wrapped(uint id) => [.. ForgedSnapshot.Big(id), .. ForgedSnapshot.Big(60u), .. _cluster.Wrapped[id]];
    }

    [Test]
    public void An_entry_after_the_newest_snapshot_needs_its_key([Values] bool isKeyKnown)
    {
        Retire(2);
        Node.Snapshots.Remove(ForgedCluster.LastSnapshot);

        Assert.That(
            ListViolations(Run(isKeyKnown ? [new KeysListed(_oldSidecar)] : []), new EnvelopeChecker()),
            Is.EqualTo([isKeyKnown ? "key-missing n1" : "key-unknown n1"]));
    }

    [Test]
    public void A_retired_key_is_searched_for_in_cleartext()
    {
        Retire(2);
        Node.Extra["node.log"] = _keys[2];

        Assert.That(
            ListViolations(Run(new KeysListed(_oldSidecar)), new CanaryScanChecker()), Is.EqualTo(["key-leak n1"]));
    }

    [Test]
    public void Only_a_row_that_was_not_overwritten_needs_its_key([Values] bool isOverwritten)
    {
        Rewrite(keepsFirstRows: !isOverwritten);
        Retire(1);

        Assert.That(
            ListViolations(Run(new KeysListed(_oldSidecar)), new EnvelopeChecker()),
            isOverwritten ? Is.Empty : Is.EqualTo(["key-missing n1"]));
    }

    [Test]
    public void Old_cleartext_is_one_finding_for_a_node_with_its_files_and_their_remedies()
    {
        Rewrite();

        var findings = new CanaryScanChecker().Check(Run(), CancellationToken.None).Findings;

        Assert.That(findings.Select(finding => finding.Kind), Is.EqualTo(Enumerable.Repeat("left-behind", 3)));
        Assert.That(
            findings[0].Message,
            Does.Match("older snapshots [^;]*0096.fsm; compacting [^;]*000004.log; purging [^;]*0000.wal$"));
    }

    [TestCase("store", "data/n1/fsm.db/000004.log")]
    [TestCase("copy", "data/n1/export")]
    [TestCase("new value", "data/n1/wal/0.tmp")]
    public void Cleartext_that_is_live_misplaced_or_new_stays_a_leak(string what, string file)
    {
        Rewrite(keepsFirstRows: what == "store");
        if (what != "store")
            Node.Extra[file] = _cluster.Canaries[what == "copy" ? 0 : ^1].Value.ToArray();

        var leaks = new CanaryScanChecker().Check(Run(), CancellationToken.None).Findings
            .Where(finding => finding.Kind == ExposureKinds.CanaryLeak);

        Assert.That(leaks.Select(leak => leak.File).Distinct(), Is.EqualTo([file]));
    }

    [Test]
    public void A_copy_of_the_old_sidecar_is_found_in_any_encoding(
        [Values("retired key", "old KEK")] string variant,
        [Values("encryption/keys.json.bak", "data/n1/backup.gz")] string file)
    {
        if (variant == "old KEK")
            Rewrap();
        else
            Retire(2);
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal))
            gzip.Write(Encoding.UTF8.GetBytes(_oldSidecar));
        Node.Extra[file] = Path.GetExtension(file) == ".gz" ? packed.ToArray() : Encoding.UTF8.GetBytes(_oldSidecar);

        var result = new KeyOperationChecker().Check(Run(new KeysListed(_oldSidecar)), CancellationToken.None);

        Assert.That(
            result.Findings.Select(finding => (finding.Kind, finding.Variant, finding.File)),
            Is.EqualTo([("former-key-copied", variant, file)]));
    }

    [Test]
    public void Old_wraps_in_a_log_are_named_and_a_copy_of_the_new_sidecar_is_harmless()
    {
        Node.Extra["data/n1/wal/0.tmp"] = _cluster.Wrapped[1];
        Rewrap();
        Node.Extra["encryption/keys.json.bak"] = Encoding.UTF8.GetBytes(_cluster.SidecarText(1));

        var result = new KeyOperationChecker().Check(Run(new KeysListed(_oldSidecar)), CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(result.NotTested.Single().Why, Does.Contain("key 1 under the old KEK in data/n1/wal/0.tmp"));
    }

    [Test]
    public void A_writer_that_the_suite_announced_goes_with_its_key()
    {
        Retire(2);
        Node.Snapshots[ForgedCluster.LastSnapshot].Add(ForgedCluster.Registry(2, Node.ShortId, Node.FullId, 0, 0));
        Node.Snapshots.Remove(ForgedCluster.FirstSnapshot);
        var seeded = new WorkaroundUsed("seed-store", "U-12") { Keys = [1, 2, 3] };

        Assert.That(ListViolations(Run(seeded), new RegistryChecker()), Is.EqualTo(["registry-stray n1"]));
    }

    [Test]
    public void A_key_in_a_final_sidecar_was_kept_or_its_retirement_missed_and_no_row_is_lost([Values] bool hasEntry)
    {
        Retire(2);
        Node.Log.RemoveAll(entry => entry.Index == RetiredAt && !hasEntry);
        (Node.SidecarEdits, Node.Extra["encryption/keys.json"]) = (null, Encoding.UTF8.GetBytes(_oldSidecar));
        var run = Run(new KeyOperationCaptured(KeyPromise.Retired, "after", 0) { Key = 2 });

        Assert.That(
            ListViolations(run, new KeyOperationChecker(), new RegistryChecker()),
            Is.EqualTo([hasEntry ? "retired-key-kept n1" : "retirement-missed n1"]));
    }

    [TestCase("nothing", null)]
    [TestCase("sidecar", "retired-key-kept")]
    [TestCase("backup", "former-key-copied")]
    [TestCase("snapshot", "retired-key-needed")]
    [TestCase("writers", "registry-stray")]
    public void A_life_checks_a_retirement_by_the_same_rules(string kept, string? expected)
    {
        var audit = BeginLife() with { Retired = [1] };
        var before = Node.Snapshots[ForgedCluster.LastSnapshot].ConvertAll(row => row.Copy());
        Retire(kept == "writers" ? 2u : 1u);
        Rewrite();
        _cluster.Keys.Remove(1);
        if (kept == "snapshot")
            Node.Snapshots[ForgedCluster.LastSnapshot] = before;
        if (kept == "sidecar")
            Node.SidecarEdits = null;
        if (kept is "sidecar" or "backup")
            Node.Extra[$"encryption/{(kept == "backup" ? "old" : "keys.json")}"] = Encoding.UTF8.GetBytes(_oldSidecar);

        var kinds = audit.CheckKeyOperations(audit.Add([Node.Image("after")]).Disk, isRewritten: true)
            .Select(finding => finding.Kind).ToList();

        Assert.That(kinds.SingleOrDefault(), Is.EqualTo(expected));
        Assert.That(kinds.Select(LifeViolations.Rank), Has.None.Negative);
    }

    [Test]
    public void A_rewrap_keeps_the_bytes_of_every_key([Values] bool changesOne)
    {
        var audit = BeginLife() with { IsRewrapped = true };
        _cluster.Keys[1] = changesOne ? _cluster.Bytes(32) : _keys[1];
        Rewrap();

        Assert.That(
            audit.CheckKeyOperations(audit.Add([Node.Image("after")]).Disk, false).Select(finding => finding.Kind),
            changesOne ? Is.EqualTo(["key-changed"]) : Is.Empty);
    }

    private static List<string> ListViolations(RunRecord run, params IChecker[] checkers) =>
    [
        .. checkers.SelectMany(checker => checker.Check(run, CancellationToken.None).Findings)
            .Where(finding => !finding.IsDoubt).Select(finding => $"{finding.Kind} {finding.Node}").Distinct(),
    ];

    private LifeAudit BeginLife() => new LifeAudit([_cluster.Kek, _nextKek]).Add([Node.Image("before")]).Audit;

    private RunRecord Run(params EventData[] notes)
    {
        var run = _cluster.Run();
        return run with
        {
            NextKek = _nextKek,
            PhasesReached = Node.Extra.ContainsKey("data/n1/fsm.db/000004.log")
                ? run.PhasesReached.Add(Phase.Rewritten)
                : run.PhasesReached,
            Timeline =
            [
                .. notes.Select(note => RunEvent.Of(1, RunEventKind.Note, "note", [], note)),
                new RunEvent(2, RunEventKind.Healed, "", [.. _cluster.Nodes.Select(node => node.Name)], null),
            ],
        };
    }

    private void Retire(uint key)
    {
        var payload = ForgedCluster.Rotation(3, key, (byte)(2 - (key % 2)), [], Node);
        var data = Sealer.Proposal(RetiredAt, Sealer.RaftEnvelope(_keys[4], 4, _cluster.NextRaftNonce(), payload));
        byte[] writers = [.. "!encryption|writers|"u8, .. ForgedSnapshot.Big(key)];
        foreach (var node in _cluster.Nodes)
        {
            node.Log.Add(new ForgedEntry(2, RetiredAt, data));
            node.Snapshots[ForgedCluster.LastSnapshot].RemoveAll(row => row.Key.AsSpan().StartsWith(writers));
        }

        _cluster.Keys.Remove(key);
    }

    private void Rewrap()
    {
        foreach (var (id, key) in _cluster.Keys)
            _cluster.Wrapped[id] = Sealer.Wrap(_nextKek, key, _cluster.Bytes(12));
    }

    /// <summary>Re-encrypts the old values in the newest snapshots, and in stores that keep the old rows.</summary>
    /// <param name="keepsFirstRows">Whether the store of n1 skips the rewrite.</param>
    private void Rewrite(bool keepsFirstRows = false)
    {
        foreach (var node in _cluster.Nodes)
        {
            var rows = node.Snapshots[ForgedCluster.LastSnapshot];
            var store = new ForgedPebbleLog(4).Batch(1, [.. rows.Select(row => (row.Key, row.Value))]);
            foreach (var canary in _cluster.Canaries.Where(canary => canary.Phase != Phase.RotatedRaft))
            {
                var index = ulong.Parse(canary.Key[1..], CultureInfo.InvariantCulture);
                node.Row(canary.Key).Value = Sealer.Sealed(
                    _keys[3], 3, node.NextNonce(), $"!redis|str|{canary.Key}", ForgedCluster.TimestampAt(index),
                    Sealer.StringBody(canary.Value.Span)).Value;
            }

            if (!keepsFirstRows || node != Node)
                store.Batch(1_000, [.. rows.Select(row => (row.Key, row.Value))]);
            node.Extra[$"data/{node.Name}/fsm.db/000004.log"] = store.ToArray();
        }
    }
}

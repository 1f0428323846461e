using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>What the checker says of each mistake, word for word: whoever reads it has nothing else to go by.</summary>
internal sealed class EnvelopeFindingTests
{
    private const string Snapshot = "data/n2/fsm-snap/0000000000000190.fsm";
    private const string Wal = "data/n2/wal/0000000000000000-0000000000000000.wal";
    private const ulong Clear = 55;
    private const ulong Sealed = 225;

    private static readonly (string Kind, string Says, Action<ForgedCluster> Spoil)[] Rows =
    [
        ("row-flags", "has the invalid flags 03", cluster => Row(cluster).Value[0] = 3),
        ("row-flags", "has the invalid flags 80", cluster => Row(cluster).Value[0] = 0x80),
        ("envelope-short", "has a truncated envelope of 33 bytes", cluster => Row(cluster).Value = Row(cluster).Value[..42]),
        ("envelope-flag", "has an envelope with the invalid flag byte 02", cluster => Row(cluster).Value[10] = 2),
        ("key-unknown", "is encrypted with key 9, which no sidecar lists", cluster => Row(cluster).Value[14] = 9),
        ("key-purpose", "is encrypted with key 2, which is a Raft key", cluster => Reseal(cluster, keyId: 2)),
        ("envelope-broken", "cannot be decrypted with key 1: it was modified, or belongs to another row", cluster => Row(cluster).Value[30] ^= 1),
        ("envelope-broken", "cannot be decrypted with key 1: its header was changed: it was encrypted without an expiry", cluster => Row(cluster).Value[1] = 1),
        ("envelope-broken", "cannot be decrypted with key 1: its AAD omits the row's header", cluster => Bind(cluster, (prefix, _, key) => [.. prefix, .. key])),
        ("envelope-broken", "cannot be decrypted with key 1: its AAD omits the row's key", cluster => Bind(cluster, (prefix, header, _) => [.. prefix, .. header])),
        ("envelope-broken", "cannot be decrypted with key 1: its AAD omits the row's version", cluster => Bind(cluster, (prefix, header, key) => [.. prefix, .. header, .. key[..^8]])),
        ("envelope-broken", "cannot be decrypted with key 1: its AAD omits the envelope's version, flag and key id", cluster => Bind(cluster, (_, header, key) => [.. header, .. key])),
        ("envelope-broken", "cannot be decrypted with key 1: it was encrypted without AAD", cluster => Bind(cluster, (_, _, _) => [])),
        ("envelope-broken", "cannot be decrypted with key 1: it is a raft envelope", cluster => Bind(cluster, (_, _, _) => [0x52, 1, 0, 0, 0, 1])),
        ("envelope-broken", "cannot be decrypted with key 1: it is encrypted with the Storage key 3", cluster => Bind(cluster, (prefix, header, key) => [.. prefix, .. header, .. key], keyId: 3)),
        ("envelope-compression", "is marked as compressed, but its plaintext cannot be decompressed", cluster => Compress(cluster, body => body)),
        ("foreign-value", "holds a value that no client wrote to this key", cluster => Compress(cluster, _ => Literal(Sealer.StringBody(new byte[40])))),
        ("envelope-compression", "is marked as compressed, but its plaintext cannot be decompressed", cluster => Compress(cluster, _ => Sealer.StringBody(new byte[40]))),
        ("rebadged-row", "is marked as cleartext, but holds a valid envelope: its state bits were cleared", cluster => Rebadge(cluster, expireAt: 0, [])),
        ("rebadged-row", "is marked as cleartext, but holds a valid envelope: its state bits were cleared", cluster => Rebadge(cluster, expireAt: 7, Body(cluster))),
        ("rebadged-row", "is marked as cleartext, but holds a valid envelope: its state bits were cleared", cluster => Row(cluster).Value = [0, 9, 0, 0, 0, 0, 0, 0, 0, .. Row(cluster).Value[9..]]),
        ("rebadged-row", "is marked as cleartext, but holds a valid envelope: its state bits were cleared", cluster => Row(cluster).Value = [0, 0, 0, 0, 0, 0, 0, 0, 0, .. Seal(cluster, 2, [0])]),
        ("rebadged-row", "is marked as cleartext, but holds a valid envelope: its state bits were cleared", CompressAndRebadge),
        ("double-envelope", "is encrypted twice: its envelope contains another envelope", cluster => Reseal(cluster, keyId: 1, Row(cluster).Value[9..])),
    ];

    private static readonly (string Kind, string Says, Action<ForgedCluster> Spoil)[] Entries =
    [
        ("clear-above-cutover", "is in cleartext, although it is above the raft cutover (200)", cluster => Entry(cluster).Data = Sealer.Proposal(1, [0, 1, 2, 3])),
        ("clear-above-cutover", "is in cleartext, although it is above the raft cutover (200)", cluster => Entry(cluster).Data[10] = 1),
        ("entry-corrupt", "is neither an envelope nor a command: it starts with 3f",
            cluster => Entry(cluster).Data = Sealer.Proposal(1, [.. Enumerable.Repeat((byte)0x3F, 64)])),
        ("framing-illegal", "has no valid framing header", cluster => Entry(cluster).Data[0] = 0),
        ("framing-illegal", "has framing 3, which is not valid for a log entry", cluster => Entry(cluster).Data[0] = 3),
        ("framing-sealed", "is encrypted together with its framing header", cluster => Entry(cluster).Data = Seal(cluster, 2, Sealer.Proposal(1, [0]))),
        ("key-unknown", "is encrypted with key 9, which no sidecar lists, or is in cleartext", cluster => Entry(cluster).Data[14] = 9),
        ("key-purpose", "is encrypted with key 1, which is a Storage key", cluster => Entry(cluster).Data = Sealer.Proposal(1, Seal(cluster, 1, [0]))),
        (
            "key-too-early",
            "is encrypted with key 4, which was not introduced until index 301",
            cluster => Array.ForEach(
                cluster.Nodes, node => node.Entry(Sealed).Data = Sealer.Proposal(1, Seal(cluster, 4, [0])))),
        ("envelope-broken", "cannot be decrypted with key 2: it was modified", cluster => Entry(cluster).Data[^1] ^= 1),
        (
            "envelope-broken",
            "cannot be decrypted with key 2: its AAD omits the purpose",
            cluster => Entry(cluster).Data =
                Sealer.Proposal(1, Sealer.Envelope(cluster.Keys[2], 2, Sealer.Nonce(9, 1, 1), [0], [1, 0, 0, 0, 2]))),
        (
            "envelope-broken",
            "cannot be decrypted with key 2: its AAD has the version, flag and key id instead of the purpose",
            cluster => Entry(cluster).Data = Sealer.Proposal(
                1, Sealer.Envelope(cluster.Keys[2], 2, Sealer.Nonce(9, 1, 1), [0], [1, 0, 0, 0, 0, 2]))),
        (
            "envelope-broken",
            "cannot be decrypted with key 2: it was encrypted without AAD",
            cluster => Entry(cluster).Data =
                Sealer.Proposal(1, Sealer.Envelope(cluster.Keys[2], 2, Sealer.Nonce(9, 1, 1), [0], []))),
        (
            "envelope-broken",
            "cannot be decrypted with key 2: it is encrypted with the Raft key 4",
            cluster => Entry(cluster).Data = Sealer.Proposal(
                1, Sealer.Envelope(cluster.Keys[4], 2, Sealer.Nonce(9, 1, 1), [0], [0x52, 1, 0, 0, 0, 2]))),
        ("opcode-reserved", "has no valid opcode", cluster => Entry(cluster).Data = Sealer.Proposal(1, Seal(cluster, 2, []))),
        ("double-envelope", "is encrypted twice: its envelope contains another envelope", cluster => Entry(cluster).Data = Sealer.Proposal(1, Seal(cluster, 2, Seal(cluster, 2, [0], count: 2)))),
    ];

    private static readonly (string Kind, string Message, Action<ForgedCluster> Spoil)[] Others =
    [
        ("row-illegal", @"the row of \x01\x02 on n2 is neither a versioned row nor known store metadata", cluster => Add(cluster, new ForgedRow([1, 2], [3]))),
        ("row-illegal",
            "the row of _meta_min_retained_ts on n2 has the name of store metadata, but is not valid metadata",
            cluster => Add(cluster, new ForgedRow([.. "_meta_min_retained_ts"u8], [3]))),
        ("tombstone-body", "the row of !redis|str|k0055 on n2 is a tombstone with a body of 43 bytes", cluster => Row(cluster, Clear).Value[0] = 1),
        ("rebadged-row", "the row of !redis|str|k0225 on n2 is marked as cleartext, but holds a valid envelope: its state bits were cleared", cluster => Row(cluster).Value[0] = 0),
        ("sealed-too-early", "the row of !redis|str|early on n2 is encrypted in a snapshot at index 90, before the storage cutover (100)",
            cluster => cluster["n2"].Snapshots[90] = [Sealer.Sealed(cluster.Keys[1], 1, cluster["n2"].NextNonce(), "!redis|str|early", 7, [1])]),
        (
            "sealed-too-early",
            "entry 55 (term 2) in the Raft log of n2 is encrypted, although it is at or below the raft cutover (200)",
            cluster => Entry(cluster, Clear).Data = Sealer.Proposal(1, Seal(cluster, 2, [0]))),
        ("sealed-too-early", "the row of !redis|str|early on n2 is encrypted, although it was written by index 100, before the storage cutover (100)",
            cluster => cluster["n2"].Snapshots[100] = [Sealer.Sealed(cluster.Keys[1], 1, cluster["n2"].NextNonce(), "!redis|str|early", 7, [1])]),
        (
            "key-too-early",
            "the row of !redis|str|k0225 on n2 is encrypted with key 3, which was introduced at index 300, although "
                + "the row was written by index 225",
            cluster => Array.ForEach(cluster.Nodes, node =>
            node.Row(ForgedCluster.KeyAt(Sealed)).Value = Sealer.Sealed(
                cluster.Keys[3],
                3,
                Sealer.Nonce(cluster.Nodes[0].ShortId, 1, 9_000),
                "!redis|str|k0225",
                ForgedCluster.TimestampAt(Sealed),
                Body(cluster)).Value)),
        ("clear-after-cutover", "the row of !redis|str|k0225 on n2 is in cleartext, although it was written at index 225, after the storage cutover (100)",
            cluster => Row(cluster).Value = Sealer.Clear("!redis|str|k0225", ForgedCluster.TimestampAt(Sealed), Body(cluster)).Value),
        ("key-missing", "the row of !redis|str|k0120 on n2 is encrypted with key 1, which the node's own sidecar does not list",
            cluster => cluster["n2"].SidecarEdits!.AddRange([("\"1\": {", "\"7\": {"), (Convert.ToBase64String(cluster.Wrapped[1]), Convert.ToBase64String(cluster.Wrapped[2]))])),
        (
            "key-missing",
            "entry 220 (term 2) in the Raft log of n2 is encrypted with key 2, which the node's own sidecar does not "
                + "list",
            cluster => cluster["n2"].SidecarEdits!.Add(("\"2\": {", "\"8\": {"))),
        ("snapshot-header", "the snapshot 0000000000000190.fsm of n2 has the header version of an active raft envelope, but a cutover of 0", ClaimCutover),
        (
            "snapshot-header",
            "the snapshot 0000000000000190.fsm of n2 carries no raft cutover, but the cutover is 200: a node that "
                + "restores it will misread the log",
            cluster => cluster["n2"].HeaderCutover = 0),
        (
            "snapshot-header",
            "the snapshot 0000000000000190.fsm of n2 carries the raft cutover 7, but the cutover is 200: a node that "
                + "restores it will misread the log",
            cluster => cluster["n2"].HeaderCutover = 7),
        ("snapshot-header", "the snapshot 0000000000000190.fsm of n2 has index 400 in its name, but index 401 in its contents",
            cluster => cluster["n2"].Snapshots[ForgedCluster.LastSnapshot].Single(row => row.Key.AsSpan().SequenceEqual("_meta_applied_index"u8)).Value = ForgedSnapshot.Little(401)),
    ];

    [TestCaseSource(nameof(RowCases))]
    public void A_row_finding_has_its_message_location_and_key(int number)
    {
        var (kind, says, spoil) = Rows[number];
        var cluster = new ForgedCluster();
        spoil(cluster);

        var found = Check(cluster).Findings.First(finding => finding.Kind == kind);

        Assert.That(found.Message, Is.EqualTo($"the row of !redis|str|k0225 on n2 {says}"));
        Assert.That((found.Node, found.Capture, found.File, found.Key), Is.EqualTo(("n2", "final", Snapshot, "!redis|str|k0225")));
        Assert.That(found.Offset, Is.GreaterThan(0));
    }

    [TestCaseSource(nameof(EntryCases))]
    public void An_entry_finding_has_its_message_index_term_and_location(int number)
    {
        var (kind, says, spoil) = Entries[number];
        var cluster = new ForgedCluster();
        spoil(cluster);

        var found = Check(cluster).Findings.First(finding => finding.Kind == kind && finding.Node == "n2");

        Assert.That(found.Message, Does.Contain("entry 225 (term 2)").And.Contain($"n2 {says}"));
        Assert.That((found.Capture, found.File), Is.EqualTo(("final", Wal)));
        Assert.That(found.Offset, Is.GreaterThan(0));
    }

    [TestCaseSource(nameof(OtherCases))]
    public void Other_envelope_findings_have_their_message_and_location(int number)
    {
        var (kind, message, spoil) = Others[number];
        var cluster = new ForgedCluster();
        spoil(cluster);

        var found = Check(cluster).Findings.FirstOrDefault(finding => finding.Kind == kind && finding.Message == message);

        Assert.That(found, Is.Not.Null);
        Assert.That((found!.Node, found.Capture), Is.EqualTo(("n2", "final")));
        Assert.That((found.File, found.Offset), Is.Not.EqualTo(((string?)null, (long?)null)));
    }

    /// <summary>What cannot be unpacked is not compared with anything.</summary>
    [Test]
    public void An_uncompressed_value_flagged_as_compressed_is_reported_once()
    {
        var cluster = new ForgedCluster();
        Compress(cluster, body => body);

        Assert.That(Check(cluster).Findings.Select(finding => finding.Kind), Is.EqualTo(new[] { "envelope-compression" }));
    }

    [Test]
    public void A_compressed_empty_value_is_valid()
    {
        var cluster = new ForgedCluster();
        Compress(cluster, _ => [0]);

        Assert.That(Check(cluster).Findings, Is.Empty);
    }

    /// <summary>Snappy with nothing to repeat.</summary>
    [Test]
    public void A_compressed_value_is_valid()
    {
        var cluster = new ForgedCluster();
        Compress(cluster, Literal);

        Assert.That(Check(cluster).Findings, Is.Empty);
    }

    /// <summary>Whatever begins like an envelope and names no key may be anybody's value.</summary>
    [Test]
    public void A_clear_value_may_look_like_an_envelope()
    {
        var cluster = new ForgedCluster();
        Add(cluster, Sealer.Clear("!redis|str|other", ForgedCluster.TimestampAt(Clear), [1, 0, 0, 0, 0, 9, .. new byte[40]]));

        // An earlier snapshot without the row would prove that it was written late.
        foreach (var index in cluster["n2"].Snapshots.Keys.SkipLast(1).ToList())
            cluster["n2"].Snapshots.Remove(index);

        Assert.That(Check(cluster).Findings, Is.Empty);
    }

    private static IEnumerable<TestCaseData> RowCases => Named(Rows);

    private static IEnumerable<TestCaseData> EntryCases => Named(Entries);

    private static IEnumerable<TestCaseData> OtherCases => Named(Others);

    private static IEnumerable<TestCaseData> Named((string Kind, string Says, Action<ForgedCluster> Spoil)[] cases) =>
        cases.Select((one, number) => new TestCaseData(number).SetArgDisplayNames($"{number}: {one.Kind}"));

    private static CheckResult Check(ForgedCluster cluster) => new EnvelopeChecker().Check(cluster.Run(), CancellationToken.None);

    private static ForgedRow Row(ForgedCluster cluster, ulong index = Sealed) => cluster["n2"].Row(ForgedCluster.KeyAt(index));

    private static ForgedEntry Entry(ForgedCluster cluster, ulong index = Sealed) => cluster["n2"].Entry(index);

    private static void Add(ForgedCluster cluster, ForgedRow row) => cluster["n2"].Snapshots[ForgedCluster.LastSnapshot].Add(row);

    private static byte[] Body(ForgedCluster cluster) => Sealer.StringBody(cluster.Canaries.First(canary => canary.Key == ForgedCluster.KeyAt(Sealed)).Value.Span);

    private static byte[] Seal(ForgedCluster cluster, uint keyId, byte[] plain, ulong count = 1) => Sealer.RaftEnvelope(cluster.Keys[keyId], keyId, Sealer.Nonce(9, 1, count), plain);

    private static void Reseal(ForgedCluster cluster, uint keyId, byte[]? plain = null) => Row(cluster).Value =
        Sealer.Sealed(cluster.Keys[keyId], keyId, cluster["n2"].NextNonce(), "!redis|str|k0225", ForgedCluster.TimestampAt(Sealed), plain ?? Body(cluster)).Value;

    /// <summary>Seals the row with something else in its binding; it names key 1 whatever it is sealed under.</summary>
    private static void Bind(ForgedCluster cluster, Func<byte[], byte[], byte[], byte[]> bind, uint keyId = 1)
    {
        var row = Row(cluster);
        row.Value = [.. row.Value[..9], .. Sealer.Envelope(cluster.Keys[keyId], 1, cluster["n2"].NextNonce(), Body(cluster), bind([1, 0, 0, 0, 0, 1], row.Value[..9], row.Key))];
    }

    /// <summary>Seals the row with the flag of compression, and what is made of its body.</summary>
    private static void Compress(ForgedCluster cluster, Func<byte[], byte[]> make)
    {
        var row = Row(cluster);
        row.Value = [.. row.Value[..9], .. Sealer.Envelope(cluster.Keys[1], 1, cluster["n2"].NextNonce(), make(Body(cluster)), [1, 1, 0, 0, 0, 1, .. row.Value[..9], .. row.Key], flag: 1)];
    }

    /// <summary>A row that was sealed with an expiry, and whose state bits are gone.</summary>
    private static void Rebadge(ForgedCluster cluster, ulong expireAt, byte[] plain)
    {
        var row = Row(cluster);
        row.Value = Sealer.Sealed(cluster.Keys[1], 1, cluster["n2"].NextNonce(), "!redis|str|k0225", ForgedCluster.TimestampAt(Sealed), plain, expireAt).Value;
        row.Value[0] = 0;
    }

    private static void CompressAndRebadge(ForgedCluster cluster)
    {
        Compress(cluster, Literal);
        Row(cluster).Value[0] = 0;
    }

    /// <summary>A snapshot's header of the second version, with no cutover in it.</summary>
    private static void ClaimCutover(ForgedCluster cluster)
    {
        var node = cluster["n2"];
        var rows = node.Snapshots[ForgedCluster.LastSnapshot];
        node.Snapshots.Remove(ForgedCluster.LastSnapshot);
        var content = ForgedSnapshot.Of(rows, raftCutover: 1)[..^4];
        content[10 + 8 + 7] = 0;
        node.Extra[Snapshot] = ForgedSnapshot.WithFooter(content);
    }

    private static byte[] Literal(byte[] body) => [(byte)body.Length, (byte)((body.Length - 1) << 2), .. body];
}

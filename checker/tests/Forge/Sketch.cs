using System.Text;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>Disks of a few rows and entries, for tests of one rule. Keys and sidecars are those of <see cref="ForgedCluster"/>: cutovers at 100 and 200.</summary>
internal static class Sketch
{
    public const string Wal = "data/n1/wal/0000000000000000-0000000000000000.wal";
    public const string Store = "data/n1/fsm.db/000004.log";

    private static readonly ForgedCluster Cluster = new();

    public static byte[] Key(uint id) => Cluster.Keys[id];

    /// <summary>A node with a sidecar and these entries, committed up to 400.</summary>
    public static ForgedNode Node(string name, params ForgedEntry[] log)
    {
        var node = new ForgedNode(Cluster, name);
        node.Log.AddRange(log);
        return node;
    }

    public static ForgedNode CommittedTo(this ForgedNode node, ulong index)
    {
        node.Commit = index;
        return node;
    }

    public static ForgedNode WithSnapshot(this ForgedNode node, ulong index, params ForgedRow[] rows)
    {
        node.Snapshots[index] = [.. rows];
        return node;
    }

    /// <summary>Adds a Pebble store that wrote these rows one by one, numbered from 1.</summary>
    public static ForgedNode WithStore(this ForgedNode node, params ForgedRow[] rows) => node.WithFile($"data/{node.Name}/fsm.db/000004.log", StoreLog(4, 1, rows));

    public static ForgedNode WithFile(this ForgedNode node, string path, byte[] content)
    {
        node.Extra[path] = content;
        return node;
    }

    public static ForgedNode WithSidecar(this ForgedNode node, string from, string to)
    {
        node.SidecarEdits!.Add((from, to));
        return node;
    }

    public static ForgedNode WithoutSidecar(this ForgedNode node)
    {
        node.SidecarEdits = null;
        return node;
    }

    public static byte[] StoreLog(uint number, ulong sequence, params ForgedRow[] rows) =>
        rows.Aggregate(new ForgedPebbleLog(number), (log, row) => log.Batch(sequence++, (row.Key, row.Value))).ToArray();

    /// <summary>A run that tells of no phases and no values.</summary>
    public static RunRecord Run(params ForgedNode[] nodes) => RunOf([.. nodes.Select(node => node.Image("final"))]);

    public static RunRecord RunOf(params DiskImage[] disks) => TestRun.Of(disks, [], [], Cluster.Kek);

    public static DiskKeys Keys() => new(Run(Node("n1")));

    public static ForgedEntry[] Empty(int first, int last, ulong term = 2) =>
        [.. Enumerable.Range(first, last - first + 1).Select(index => new ForgedEntry(term, (ulong)index, []))];

    /// <summary>A proposal of n1, sealed if it stands above the raft cutover.</summary>
    public static ForgedEntry Entry(ulong index, byte[] payload, ulong term = 2, uint key = 2) => new(
        term, index, Sealer.Proposal(index, index > ForgedCluster.RaftCutover ? Sealer.RaftEnvelope(Key(key), key, Sealer.Nonce(Id("n1"), 1, index), payload) : payload));

    /// <summary>The entry that writes the version of its index, or deletes.</summary>
    public static ForgedEntry Put(ulong index, string key, byte[]? value, params (string Key, byte[] Value)[] more) =>
        Entry(index, ForgedRequest.Of(key, Version(index), value, more));

    /// <summary>Odd keys are for storage, even ones for the log.</summary>
    public static ForgedEntry Rotate(ulong index, uint key, ulong term = 2) => Entry(index, ForgedCluster.Rotation(1, key, (byte)(2 - (key % 2)), [], Cluster["n1"]), term);

    public static ForgedEntry Enable(ulong index, uint key) => Entry(index, ForgedCluster.Rotation((byte)(5 - (key % 2)), key, (byte)(2 - (key % 2)), [], Cluster["n1"]));

    public static ForgedEntry Register(ulong index, uint key, string node, ushort epoch, ulong term = 2) =>
        Entry(index, ForgedCluster.Registration(key, FullNodeId.Of(node), epoch), term);

    public static WalEntry At(ulong index, ulong term = 2, byte[]? data = null) => new(0, term, index, data, "wal", 0);

    public static ushort Id(string node) => (ushort)FullNodeId.Of(node);

    public static ulong Version(ulong index) => ForgedCluster.TimestampAt(index);

    public static ForgedRow Sealed(string userKey, ulong version, uint key = 1, byte[]? body = null, ushort epoch = 1, string by = "n1") =>
        Sealer.Sealed(Key(key), key, Sealer.Nonce(Id(by), epoch, version), userKey, version, body ?? [1]);

    /// <summary>A row under key 1 whose envelope says that these bytes are compressed.</summary>
    public static ForgedRow Compressed(string userKey, ulong version, byte[] packed)
    {
        byte[] key = Sealer.RowKey(userKey, version), header = [2, .. new byte[8]];
        return new ForgedRow(key, [.. header, .. Sealer.Envelope(Key(1), 1, Sealer.Nonce(Id("n1"), 1, version), packed, [1, 1, 0, 0, 0, 1, .. header, .. key], flag: 1)]);
    }

    public static ForgedRow Writer(uint key, string node, ushort first = 1, ushort last = 1) => ForgedCluster.Registry(key, Id(node), FullNodeId.Of(node), first, last);

    public static ForgedRow Meta(string name, ulong value) => new(Encoding.ASCII.GetBytes("_meta_" + name), ForgedSnapshot.Little(value));

    public static ForgedRow Applied(ulong index) => Meta("applied_index", index);

    /// <summary>The row as if read at offset 7.</summary>
    public static StoredRow Stored(this ForgedRow row) => new(row.Key, row.Value, 7);

    /// <summary>A store in a file that is called <c>store</c>.</summary>
    public static ReplicaState State(string node, ulong index, params ForgedRow[] rows)
    {
        var stored = rows.OrderBy(row => Convert.ToHexString(row.Key), StringComparer.Ordinal).Select(Stored).ToList();
        var meta = new StoreMeta();
        stored.ForEach(row => meta.Take(row));
        return new ReplicaState(node, "final", "store", meta, index, IsSnapshot: false, () => stored);
    }

    /// <summary>Kind and message of each finding, with a question mark for a doubt.</summary>
    public static string[] Said(this IEnumerable<Finding> findings) => [.. findings.Select(found => $"{found.Kind}{(found.IsDoubt ? '?' : ':')} {found.Message}")];

    /// <summary>Asserts that nothing was found, and that an unknown format switched off this check alone.</summary>
    public static void AssertOff(this CheckResult result, string check)
    {
        Assert.That(result.Findings.Said(), Is.Empty);
        Assert.That(
            result.NotTested.Where(item => item.Reason == UntestedReason.UnknownFormat).Select(item => item.Name),
            Is.EqualTo([check]));
    }

    public static string[] Said(this AuditNotes notes) => notes.Result().Findings.Said();

    /// <summary>Node, capture, file and key, as far as the finding has them.</summary>
    public static string Whereabouts(this Finding found) => string.Join(' ', new[] { found.Node, found.Capture, found.File, found.Key }.OfType<string>());
}

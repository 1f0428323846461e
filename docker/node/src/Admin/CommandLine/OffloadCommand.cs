using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Node.Codecs;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus.Membership;
using Elastickv.Node.Raft;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Admin.CommandLine;

/// <summary>
/// <c>publish</c> and <c>restore</c> of upstream's <c>elastickv-snapshot-offload</c>, for a local store. A payload is
/// a snapshot without its checksum, named after its SHA-256.
/// </summary>
internal static class OffloadCommand
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    public static void WriteUsage(TextWriter output) =>
        CreateFlags().WriteUsage(output, "elastickv-node publish|restore");

    /// <summary>Copies the newest snapshot to the store, and returns its manifest.</summary>
    public static string Publish(string[] arguments)
    {
        var flags = Parse(arguments, "data-dir", "local-root");
        var (data, root, prefix) = (flags.String("data-dir"), flags.String("local-root"), flags.String("prefix"));
        if (!ulong.TryParse(flags.String("group-id"), CultureInfo.InvariantCulture, out var group))
            throw new UsageException("--group-id must be a number");
        if (SnapFile.List(Path.Combine(data, DataNames.SnapshotRecords)) is not [{ Metadata: var at }, ..])
            throw new RefusalException($"{data} has no snapshot: pass the node's --raftDataDir followed by its id");
        var snapshot = FsmSnapshotReader.Open(Path.Combine(data, DataNames.Snapshots, FsmSnapshot.FileName(at.Index)));

        var draft = Prepare(root, $".put-{Path.GetRandomFileName()}");
        File.Copy(snapshot.Path, draft);
        var length = new FileInfo(draft).Length - sizeof(uint);
        using (var file = File.OpenWrite(draft))
            file.SetLength(length);
        var hash = Hash(draft);
        var payload = Path.Join(prefix, $"v1/payloads/sha256/{hash[..2]}/{hash}.fsm");
        File.Move(draft, Prepare(root, payload), overwrite: true);

        var name = string.Create(CultureInfo.InvariantCulture, $"{group}/snapshots/{at.Index:d20}-{at.Term:d20}.json");
        var manifest = new
        {
            schema_version = 1,
            source_cluster = flags.String("source-cluster"),
            group_id = group,
            snapshot_index = at.Index,
            snapshot_term = at.Term,
            conf_state = new { voters = at.ConfState.Voters },
            payload = new { key = payload, bytes = length, sha256 = hash, source_crc32c = snapshot.Checksum },
            manifest_key = Path.Join(prefix, "v1/groups", name),
        };
        var text = JsonSerializer.Serialize(manifest, Indented);
        File.WriteAllText(Prepare(root, manifest.manifest_key), text);
        return text;
    }

    /// <summary>Makes a data folder with the snapshot, the members and an empty log, but no store.</summary>
    public static void Restore(string[] arguments)
    {
        var flags = Parse(arguments, "data-dir", "local-root", "manifest-key", "peers");
        var (data, root) = (flags.String("data-dir"), flags.String("local-root"));
        if (Path.Exists(data))
            throw new RefusalException($"{data}: destination already exists");
        var peers = flags.String("peers").Split(',').Select(ParsePeer).OrderBy(peer => peer.NodeId).ToList();
        var manifest = JsonNode.Parse(File.ReadAllBytes(Path.Join(root, flags.String("manifest-key"))));
        RequireExpected(flags, "expect-group", Field(manifest, "group_id"));
        RequireExpected(flags, "expect-source-cluster", Field(manifest, "source_cluster"));
        var (index, term) = ((ulong)Field(manifest, "snapshot_index"), (ulong)Field(manifest, "snapshot_term"));
        var payload = Field(manifest, "payload");
        var source = Path.Join(root, (string?)Field(payload, "key"));
        if (Hash(source) != (string?)Field(payload, "sha256"))
            throw new RefusalException($"{source} does not match its manifest: publish the snapshot again");
        var checksum = new byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(checksum, (uint)Field(payload, "source_crc32c"));

        var snapshots = new SnapshotDirectory(data);
        File.Copy(source, snapshots.PathOf(index));
        using (var file = File.Open(snapshots.PathOf(index), FileMode.Append))
        {
            file.Write(checksum);
            file.Flush(flushToDisk: true);
        }

        var members = new ConfState([.. peers.Select(peer => peer.NodeId)], []);
        snapshots.Record(new SnapshotMetadata(index, term, members), FsmSnapshotReader.Open(snapshots.PathOf(index)));
        new PeersFile(index, [.. peers]).Write(data);
        using var log = WriteAheadLog.Open(Path.Combine(data, DataNames.Log), ReadOnlyMemory<byte>.Empty, out _);
        log.Append(new SnapshotMarker(index, term, members));
        log.Append(new HardState(term, 0, index), []);
        log.Sync();
    }

    private static GoFlags CreateFlags()
    {
        var flags = new GoFlags();
        flags.AddString("data-dir", "", "the node's --raftDataDir followed by its id");
        flags.AddString("store", "local", "the kind of object store");
        flags.AddString("local-root", "", "the folder of the store");
        flags.AddString("group-id", "1", "publish: the Raft group");
        flags.AddString("prefix", "", "publish: what the keys begin with");
        flags.AddString("source-cluster", "", "publish: a name for the manifest");
        flags.AddString("manifest-key", "", "restore: the manifest's key in the store");
        flags.AddString("peers", "", "restore: the new members, id=host:port,...");
        flags.AddString("expect-group", "", "restore: refuse a manifest of another Raft group");
        flags.AddString("expect-source-cluster", "", "restore: refuse a manifest of another cluster");
        return flags;
    }

    private static GoFlags Parse(string[] arguments, params string[] required)
    {
        var flags = CreateFlags();
        flags.Parse(arguments);
        if (Array.Find(required, name => flags.String(name).Length == 0) is { } missing)
            throw new UsageException($"--{missing} is required");
        return flags.String("store") == "local" ? flags : throw new UsageException("--store must be local");
    }

    private static void RequireExpected(GoFlags flags, string flag, JsonNode found)
    {
        if (flags.String(flag) is { Length: > 0 } expected && expected != found.ToString())
            throw new RefusalException($"--{flag} is {expected}, but the manifest has {found}: name another manifest");
    }

    private static PersistedPeer ParsePeer(string text) => text.Split('=') is [{ Length: > 0 } id, var address]
        ? new PersistedPeer(NodeIdentity.Of(id).FullId, id, address, IsLearner: false)
        : throw new UsageException("--peers must be ID=ADDRESS,...");

    private static JsonNode Field(JsonNode? parent, string name) =>
        parent?[name] ?? throw new RefusalException($"the manifest has no {name}: publish the snapshot again");

    /// <summary>Creates the directory for an object key, and returns the object's path.</summary>
    private static string Prepare(string root, string key)
    {
        var path = Path.Join(root, key);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        return path;
    }

    private static string Hash(string path)
    {
        using var file = File.OpenRead(path);
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }
}

using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The programs of elastickv's checkout, and the arguments of its two admin tools.</summary>
internal static class ToolCommands
{
    public const string Node = "elastickv", Admin = "elastickv-admin", RaftAdmin = "raftadmin";

    /// <summary>What the command <see cref="AskState"/> prints for a leader.</summary>
    public const string LeaderState = "LEADER";

    public static IReadOnlyList<string> All { get; } = [Node, Admin, RaftAdmin];

    public static string Build(string program) =>
        $"go build -o {program} .{(program == Node ? "" : $"/cmd/{program}")}";

    /// <summary>Puts the program's name before a subcommand, and the node's address behind it.</summary>
    public static string[] At(string address, IEnumerable<string> command) =>
        [Admin, "encryption", command.First(), $"--endpoint={address}", .. command.Skip(1)];

    public static string WrapKey(string kekFile) => $"{Admin} encryption wrap-dek --kek-file={kekFile}";

    /// <param name="writers">The flags from <see cref="Writer"/> or <see cref="Discover"/>.</param>
    public static string[] Bootstrap((uint, string) storage, (uint, string) raft, IEnumerable<string> writers) =>
        ["bootstrap", .. NameKey("storage", storage), .. NameKey("raft", raft), .. writers];

    public static string Writer(string node, string epoch) => $"--writer={node}:{epoch}";

    public static string Discover(string address) => $"--discover-from={address}";

    public static string[] Enable(bool isRaft, ulong node, string epoch) =>
        [$"enable-{NamePurpose(isRaft)}-envelope", .. NameProposer(node, epoch)];

    public static string[] Rotate(bool isRaft, (uint, string) key, ulong node, string epoch) =>
        ["rotate-dek", $"--purpose={NamePurpose(isRaft)}", .. NameKey("new", key), .. NameProposer(node, epoch)];

    /// <summary>Returns the subcommand that makes a gRPC call; null if there is none.</summary>
    public static string[]? Translate(string method, JsonObject request)
    {
        var name = method switch
        {
            "EncryptionAdmin.GetCapability" or "EncryptionAdmin.GetSidecarState" => "status",
            "EncryptionAdmin.BootstrapEncryption" => "bootstrap",
            "EncryptionAdmin.RotateDEK" => "rotate-dek",
            "EncryptionAdmin.EnableStorageEnvelope" => "enable-storage-envelope",
            "EncryptionAdmin.EnableRaftEnvelope" => "enable-raft-envelope",
            _ => null,
        };
        return name is null ? null : [name, .. request.SelectMany(field => (field.Key, field.Value) switch
        {
            ("purpose", var value) when $"{value}" is "1" or "2" => [$"--purpose={NamePurpose($"{value}" is "2")}"],
            ("writer_batch", JsonArray writers) => writers.OfType<JsonObject>()
                .Select(one => Writer($"{one["full_node_id"] ?? 0}", $"{one["local_epoch"] ?? 0}")),
            var (key, value) => [$"--{key.Replace('_', '-')}={value}"],
        })];
    }

    /// <summary>Returns the <c>jq</c> filter for the epoch of a sidecar's active key.</summary>
    public static string FindEpoch(bool isRaft) => $".keys[.active.{NamePurpose(isRaft)} | tostring].local_epoch // 0";

    public static string AskState(string at) => $"{RaftAdmin} {at} state";

    public static string Transfer(string at, string id, string address) =>
        $"{RaftAdmin} {at} leadership_transfer_to_server {id} {address}";

    public static string AddLearner(string at, string id, string address) =>
        $"{RaftAdmin} {at} add_learner {id} {address}";

    public static string Remove(string at, string id) => $"{RaftAdmin} {at} remove_server {id}";

    private static string NamePurpose(bool isRaft) => isRaft ? "raft" : "storage";

    private static string[] NameKey(string role, (uint Id, string Wrapped) key) =>
        [$"--{role}-dek-id={key.Id}", $"--wrapped-{role}-dek={key.Wrapped}"];

    private static string[] NameProposer(ulong node, string epoch) =>
        [$"--proposer-node-id={node}", $"--proposer-local-epoch={epoch}"];
}

using System.Collections.Immutable;
using Elastickv.Node.Configuration;

namespace Elastickv.Node.Admin.Recovery;

/// <summary>
/// Options of <c>resync-sidecar</c>. Accepts a normal start's command line and ignores the flags that it does not need.
/// </summary>
public sealed record ResyncOptions
{
    public required string RaftId { get; init; }

    /// <summary><c>&lt;raftDataDir&gt;/&lt;raftId&gt;</c>.</summary>
    public required string DataDirectory { get; init; }

    public required string KekFile { get; init; }

    /// <inheritdoc cref="NodeOptions.KekUri"/>
    public string KekUri { get; init; } = "";

    /// <inheritdoc cref="NodeOptions.KekNextFile"/>
    public string KekNextFile { get; init; } = "";

    public required string SidecarPath { get; init; }

    /// <summary>The other members: <c>--peers</c>, or else <c>--raftBootstrapMembers</c>, under the addresses by which this node reaches them.</summary>
    public required ImmutableArray<GroupMember> Peers { get; init; }

    /// <summary>The total time allowed for finding a leader.</summary>
    public required TimeSpan Timeout { get; init; }

    /// <inheritdoc cref="NodeOptions.Defects"/>
    public ImmutableArray<string> Defects { get; init; } = [];

    /// <exception cref="UsageException">The command line cannot be read (exit code 2).</exception>
    /// <exception cref="RefusalException">Something is missing (exit code 1).</exception>
    public static ResyncOptions Read(IReadOnlyList<string> arguments)
    {
        GoFlags flags = CreateFlags();
        flags.Parse(arguments);
        string raftId = Required(flags, "raftId");
        ImmutableArray<GroupSpec> groups = GroupFlags.ReadGroups(flags, raftId);
        string members = flags.String("peers") is { Length: > 0 } peers ? peers : flags.String("raftBootstrapMembers");
        return new ResyncOptions
        {
            RaftId = raftId,
            DataDirectory = Path.Combine(flags.String("raftDataDir"), raftId),
            KekFile = flags.String("kekFile"),
            KekUri = flags.String("kekUri"),
            KekNextFile = flags.String("kekNextFile"),
            SidecarPath = Required(flags, "encryptionSidecarPath"),
            Peers =
            [
                .. NodeOptionsReader.ReadPairs("peers", members)
                    .Select(pair => new GroupMember(pair.Key, pair.Value, false))
                    .Concat(members.Length == 0 && !groups.IsEmpty ? groups[0].Founders : [])
                    .Where(peer => peer.Id != raftId),
            ],
            Defects = NodeOptionsReader.ReadDefects(flags),
            Timeout = GoDuration.Parse("timeout", flags.String("timeout")),
        };
    }

    public static void WriteUsage(TextWriter writer) => CreateFlags().WriteUsage(writer, "elastickv-node [admin encryption] resync-sidecar");

    private static GoFlags CreateFlags()
    {
        GoFlags flags = NodeFlags.Create();
        flags.AddString("peers", "", "members to ask: id=host:port,...; default: --raftBootstrapMembers");
        flags.AddString("timeout", "10s", "how long to look for the leader");
        return flags;
    }

    private static string Required(GoFlags flags, string name) =>
        flags.String(name) is { Length: > 0 } value ? value : throw new RefusalException($"flag --{name} is required");
}

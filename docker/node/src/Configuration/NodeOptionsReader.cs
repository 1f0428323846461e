using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Node.Configuration;

/// <summary>Parses <see cref="NodeOptions"/> from the command line and environment.</summary>
public static class NodeOptionsReader
{
    /// <summary>The environment equivalent of <c>--defect</c>, available in every profile.</summary>
    internal const string DefectVariable = "ELASTICKV_DEFECT";

    /// <exception cref="UsageException">The command line cannot be read (exit code 2).</exception>
    /// <exception cref="RefusalException">The options are invalid or inconsistent (exit code 1).</exception>
    public static NodeOptions Read(IReadOnlyList<string> arguments, Func<string, string?> environment)
    {
        var extras = Extras.AreOn(environment);
        var profile = NodeProfiles.Read(environment);
        var isUpstream = profile == NodeProfile.Upstream;
        var flags = isUpstream ? UpstreamFlags.Create() : NodeFlags.Create(extras);
        flags.Parse(arguments);
        if (isUpstream)
            UpstreamFlagChecks.Run(flags);
        NodeFlags.RefuseUnsupported(flags);
        var id = flags.String("raftId");
        if (id.Length == 0)
            throw new RefusalException("flag --raftId is required");
        var groups = GroupFlags.ReadGroups(flags, id);
        foreach (var group in groups)
            Checked("raftGroups", group.Address);
        var address = groups.IsEmpty ? Checked("address", flags.String("address")) : groups[0].Address;
        var founders = flags.String("raftGroupPeers").Length > 0 ? groups[0].Founders : ReadMembers(flags, id, address);
        return new NodeOptions
        {
            RaftId = CheckedId(id),
            Address = address,
            RedisAddress = Checked("redisAddress", flags.String("redisAddress")),
            DynamoAddress = CheckedIfAny(flags, "dynamoAddress"),
            S3Address = CheckedIfAny(flags, "s3Address"),
            SqsAddress = CheckedIfAny(flags, "sqsAddress"),
            MetricsAddress = CheckedIfAny(flags, "metricsAddress"),
            MetricsToken = flags.String("metricsToken"),
            PprofAddress = CheckedIfAny(flags, "pprofAddress"),
            PprofToken = flags.String("pprofToken"),
            RaftDataDir = flags.String("raftDataDir"),
            BootstrapMembers = founders,
            Groups = groups,
            GroupId = groups.IsEmpty ? 1 : groups[0].Id,
            Ranges = GroupFlags.ReadRanges(flags, [.. groups.Select(group => group.Id).DefaultIfEmpty(1UL)]),
            JoinMembers =
                isUpstream && flags.String("raftJoinMembers").Length == 0 ? [] : ReadJoinMembers(flags, founders),
            RedisByRaftAddress = ReadMap(flags, "raftRedisMap"),
            DynamoByRaftAddress = ReadMap(flags, "raftDynamoMap"),
            S3ByRaftAddress = ReadMap(flags, "raftS3Map"),
            SqsByRaftAddress = ReadMap(flags, "raftSqsMap"),
            EncryptionEnabled = flags.Bool("encryption-enabled"),
            KekFile = flags.String("kekFile"),
            KekUri = flags.String("kekUri"),
            KekNextFile = flags.Has("kekNextFile") ? flags.String("kekNextFile") : "",
            RotatesOnStartup = flags.Bool("encryption-rotate-on-startup"),
            Compresses = flags.Has("encryption-compress") && flags.Bool("encryption-compress"),
            SidecarPath = flags.String("encryptionSidecarPath"),
            Defects = [.. extras ? ReadDefects(flags) : [], .. SplitNames(environment(DefectVariable) ?? "")],
            KillAtStep = extras ? ReadCount(flags, "killAtStep") : null,
            WriteBudget = extras ? ReadCount(flags, "encryption-write-budget") : null,
            AllowsSplits = !isUpstream || flags.Bool("adminInsecureNoAuth"),
            Profile = profile,
            Tuning = isUpstream ? Tuning.OfUpstream(environment) : Tuning.FromEnvironment(environment),
        };
    }

    public static void WriteUsage(TextWriter writer, bool extras = true) => NodeFlags.Create(extras).WriteUsage(writer, "elastickv-node");

    private static ImmutableArray<GroupMember> ReadMembers(GoFlags flags, string id, string address)
    {
        var text = flags.String("raftBootstrapMembers");
        if (text.Length == 0)
            return flags.Bool("raftBootstrap") ? [new GroupMember(id, address, false)] : [];
        var members = Pairs("raftBootstrapMembers", text)
            .Select(p => new GroupMember(CheckedId(p.Key), Checked("raftBootstrapMembers", p.Value), false)).ToImmutableArray();
        if (members.DistinctBy(m => m.Id).Count() != members.Length)
            throw new RefusalException("--raftBootstrapMembers: duplicate id");
        var local = members.FirstOrDefault(m => m.Id == id) ?? throw new RefusalException($"--raftBootstrapMembers: local id {id} is missing");
        if (local.Address != address)
            throw new RefusalException($"--raftBootstrapMembers: {id}={local.Address} differs from --address {address}");
        return members;
    }

    /// <summary>
    /// Parses <c>--raftJoinMembers</c>, which excludes bootstrapping. <c>--raftJoinAsLearner</c> is only validated,
    /// since the group decides the role.
    /// </summary>
    private static ImmutableArray<GroupMember> ReadJoinMembers(GoFlags flags, ImmutableArray<GroupMember> founders)
    {
        var text = flags.String("raftJoinMembers");
        if (text.Length == 0)
            return flags.Bool("raftJoinAsLearner") ? throw new RefusalException("--raftJoinAsLearner needs --raftJoinMembers") : [];
        if (founders.Length > 0)
            throw new RefusalException("--raftJoinMembers and --raftBootstrap or --raftBootstrapMembers exclude each other");
        return [.. ReadPairs("raftJoinMembers", text).Select(pair => new GroupMember(pair.Key, pair.Value, false))];
    }

    private static ImmutableDictionary<string, string> ReadMap(GoFlags flags, string flag) =>
        Pairs(flag, flags.String(flag)).ToImmutableDictionary(
            p => Checked(flag, p.Key), p => Checked(flag, p.Value), StringComparer.Ordinal);

    /// <summary>Reads <c>id=host:port,…</c>.</summary>
    /// <exception cref="RefusalException">An entry is malformed.</exception>
    internal static IEnumerable<KeyValuePair<string, string>> ReadPairs(string flag, string text) =>
        Pairs(flag, text).Select(pair => KeyValuePair.Create(CheckedId(pair.Key), Checked(flag, pair.Value)));

    private static IEnumerable<KeyValuePair<string, string>> Pairs(string flag, string text) =>
        text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(part =>
            part.Split('=') is [{ Length: > 0 } key, { Length: > 0 } value]
                ? KeyValuePair.Create(key, value)
                : throw new RefusalException($"--{flag}: malformed entry \"{part}\""));

    private static int? ReadCount(GoFlags flags, string flag) =>
        flags.String(flag) is not { Length: > 0 } text ? null
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var step) && step > 0 ? step
        : throw new RefusalException($"--{flag}: \"{text}\" is no number from 1 on");

    private static string CheckedIfAny(GoFlags flags, string flag) => flags.String(flag) is { Length: > 0 } address ? Checked(flag, address) : "";

    private static string Checked(string flag, string address)
    {
        try
        {
            _ = HostPort.Split(address);
            return address;
        }
        catch (FormatException e)
        {
            throw new RefusalException($"--{flag}: {e.Message}");
        }
    }

    /// <summary>Requires a Raft id to be a valid directory name.</summary>
    private static string CheckedId(string id) =>
        id is "." or ".." || id.AsSpan().ContainsAny(Path.GetInvalidFileNameChars())
            ? throw new RefusalException($"raft id \"{id}\" cannot name a directory")
            : id;

    internal static ImmutableArray<string> ReadDefects(GoFlags flags) => SplitNames(flags.String("defect"));

    private static ImmutableArray<string> SplitNames(string text) =>
        [.. text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];
}

namespace Elastickv.Node.Configuration;

/// <summary>Rejects invalid command lines with upstream's messages, in upstream's order.</summary>
internal static class UpstreamFlagChecks
{
    private const string Founders = "raftBootstrapMembers";
    private const string Join = "raftJoinMembers";
    private const string SplitToken = "splitMigrationTokenFile";

    /// <exception cref="RefusalException">The flags contradict each other.</exception>
    public static void Run(GoFlags flags)
    {
        Require(flags.String("raftId").Length > 0, "flag --raftId is required");
        Require(flags.String("raftEngine") == "etcd", $"\"{flags.String("raftEngine")}\": unsupported raft engine");
        foreach (var protocol in (ReadOnlySpan<string>)["Redis", "S3", "Dynamo", "Sqs"])
            CheckMap(flags, protocol);
        if (Entries(flags, Join).Length > 0)
            CheckJoin(flags);
        else if (Entries(flags, Founders).Length > 0)
            RequireSelf(flags, Founders);
        if (flags.String(SplitToken).Length > 0)
        {
            Require(
                !flags.Bool("adminInsecureNoAuth"), $"--adminInsecureNoAuth and --{SplitToken} are mutually exclusive");

            // This node has no TLS.
            throw new RefusalException($"--{SplitToken} requires gRPC TLS certificate and key configuration");
        }
    }

    private static void CheckMap(GoFlags flags, string protocol)
    {
        foreach (var entry in Entries(flags, $"raft{protocol}Map"))
        {
            Require(
                entry.Split('=') is [{ Length: > 0 }, { Length: > 0 }],
                $"failed to parse raft {protocol.ToLowerInvariant()} map: \"{entry}\": invalid "
                + $"raft{protocol}Map entry");
        }
    }

    private static void CheckJoin(GoFlags flags)
    {
        Require(flags.Bool("raftJoinAsLearner"), $"flag --{Join} requires --raftJoinAsLearner");
        Require(
            !flags.Bool("raftBootstrap") && Entries(flags, Founders).Length == 0,
            $"flag --{Join} cannot be combined with raft bootstrap flags");
        Require(Entries(flags, "raftGroups").Length <= 1, $"flag --{Join} requires exactly one raft group");
        Require(
            Entries(flags, Join).Length > 1,
            $"flag --{Join} must include the local node and at least one existing member");
        RequireSelf(flags, Join);
    }

    private static void RequireSelf(GoFlags flags, string flag)
    {
        var (id, address) = (flags.String("raftId"), flags.String("address"));
        var listed = Entries(flags, flag).FirstOrDefault(entry => entry.StartsWith(id + '=', StringComparison.Ordinal));
        Require(listed is not null, $"raftId=\"{id}\": flag --{flag} must include local --raftId");
        var given = listed![(id.Length + 1)..];
        Require(
            given == address,
            $"expected \"{address}\" got \"{given}\": flag --{flag} local address must match local raft group address");
    }

    private static string[] Entries(GoFlags flags, string flag) =>
        flags.String(flag).Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static void Require(bool condition, string refusal)
    {
        if (!condition)
            throw new RefusalException(refusal);
    }
}

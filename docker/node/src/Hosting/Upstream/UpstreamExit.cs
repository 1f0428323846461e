using System.Net.Sockets;
using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Files;
using Elastickv.Node.Hosting.Startup;
using Elastickv.Node.Logging;
using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Hosting.Upstream;

/// <summary>Formats upstream's stderr output for a refused start, halt or panic.</summary>
internal static class UpstreamExit
{
    private const string RaftModule = "go.etcd.io/raft/v3";
    private const string Engine = "github.com/bootjp/elastickv/internal/raftengine/etcd";
    private const string EngineFile = "internal/raftengine/etcd/engine.go";

    /// <summary>Returns upstream's panic text for the error, or null if upstream would exit with code 1.</summary>
    public static string? Panic(Exception error)
    {
        if (error.InnerException is not RaftInvariantException { LostEntries: var (commit, last) })
            return null;
        return GoPanic.Format(
            $"tocommit({commit}) is out of range [lastIndex({last})]. Was the raft log corrupted, truncated, or lost?",
            ("log.(*Logger).Panicf(...)", "log/log.go:309 +0x6e"),
            ($"{RaftModule}.(*DefaultLogger).Panicf(...)", $"{RaftModule}@v3.7.0/logger.go:137"),
            ($"{RaftModule}.(*raftLog).commitTo(...)", $"{RaftModule}@v3.7.0/log.go:324 +0x103"),
            ($"{RaftModule}.(*raft).handleHeartbeat(...)", $"{RaftModule}@v3.7.0/raft.go:1833"),
            ($"{RaftModule}.stepFollower(...)", $"{RaftModule}@v3.7.0/raft.go:1735 +0x3a5"),
            ($"{RaftModule}.(*raft).Step(...)", $"{RaftModule}@v3.7.0/raft.go:1261 +0x1465"),
            ($"{RaftModule}.(*RawNode).Step(...)", $"{RaftModule}@v3.7.0/rawnode.go:124 +0x118"),
            ($"{Engine}.(*Engine).handleStep(...)", $"{EngineFile}:2294 +0x1c5"),
            ($"{Engine}.(*Engine).handleBlockingEvent(...)", $"{EngineFile}:1853 +0x3d8"),
            ($"{Engine}.(*Engine).handleEvent(...)", $"{EngineFile}:1828 +0x8b"),
            ($"{Engine}.(*Engine).run(...)", $"{EngineFile}:1791 +0x18c"),
            ($"created by {Engine}.Open in goroutine 1", $"{EngineFile}:710 +0x12f9"));
    }

    /// <summary>Returns upstream's final log lines for the error, without timestamps.</summary>
    public static IReadOnlyList<string> Lines(Exception error, NodeOptions options) => error switch
    {
        EngineStoppedException { InnerException: EncryptionException halt } when UpstreamErrorText.IsHalt(halt) =>
        [
            .. HaltLines(halt, options),
            $"failed to serve: raft group 1 engine stopped: {UpstreamErrorText.Halt(halt, options.SidecarPath)}",
        ],
        EngineStoppedException { InnerException: { } cause } => [ShutdownLine(cause.Message, options), error.Message],
        EncryptionException { Error: EncryptionError.KekLoadFailed, InnerException: { } cause } =>
            [$"failed to load KEK source: {KekRefusal(cause, options)}"],
        EncryptionException refusal =>
        [
            .. UpstreamErrorText.IsHalt(refusal) ? HaltLines(refusal, options) : [],
            UpstreamErrorText.Refusal(refusal, options.SidecarPath),
        ],
        RowStoreException { IsLocked: true } =>
            ["failed to open pebble fsm store for group 1: resource temporarily unavailable"],
        _ when TakenAddress(error, options) is { } address =>
            [$"failed to listen on {address}: listen tcp {address}: bind: address already in use"],
        _ => [error.Message],
    };

    private static string ShutdownLine(string error, NodeOptions options) =>
        $"ERROR etcd raft engine shutting down due to error node_id={options.RaftId} "
        + $"raft_node_id={NodeIdentity.Of(options.RaftId).FullId} err={Quote(error)}";

    private static string[] HaltLines(EncryptionException halt, NodeOptions options)
    {
        var reason = Quote(UpstreamErrorText.Halt(halt, options.SidecarPath));
        var index = halt.Facts is ErrorFacts.Entry entry ? $" entry_index={entry.Index}" : "";
        return
        [
            halt.Error == EncryptionError.RaftUnwrapFailed
                ? $"ERROR raft envelope unwrap failed; halting apply err={reason}"
                : $"ERROR encryption FSM apply requested halt; not advancing setApplied{index} "
                    + $"err={Quote(UpstreamErrorText.Apply(halt, options.SidecarPath))}",
            ShutdownLine(UpstreamErrorText.Halt(halt, options.SidecarPath), options),
        ];
    }

    private static string KekRefusal(Exception cause, NodeOptions options) =>
        cause.Message.Contains(KekEnvironment.VariableName, StringComparison.Ordinal)
        && options.KekFile.Length + options.KekUri.Length > 0
            ? $"kek: configure exactly one of --kekFile, --kekUri, or {KekEnvironment.VariableName}"
            : (options.KekFile.Length > 0 ? KekFileRefusal(options.KekFile) : null) ?? cause.Message;

    private static string? KekFileRefusal(string path)
    {
        const UnixFileMode GroupAndWorld = (UnixFileMode)0b000_111_111;
        var failed = $"kek: load file \"{path}\": ";
        if (!Path.Exists(path))
            return $"{failed}kek: open \"{path}\": open {path}: no such file or directory";
        if (OperatingSystem.IsWindows())
            return null;
        var mode = File.GetUnixFileMode(path);
        if (Directory.Exists(path))
            return $"{failed}kek: \"{path}\" is not a regular file (mode=d{Permissions(mode)})";
        using var handle = PosixFile.OpenNonBlocking(path);
        if (!PosixFile.Status(handle, path).IsRegular)
            return $"{failed}kek: \"{path}\" is not a regular file (mode=p{Permissions(mode)})";
        if ((mode & GroupAndWorld) != UnixFileMode.None)
        {
            return $"{failed}\"{path}\" has mode {Convert.ToString((int)mode, 8).PadLeft(4, '0')}: "
                + "kek: file is group/world-accessible; require owner-only mode";
        }

        var length = new FileInfo(path).Length;
        return length == DataKey.Size
            ? null
            : $"{failed}kek: file \"{path}\" is {length} bytes, want exactly {DataKey.Size}";
    }

    private static string Permissions(UnixFileMode mode) =>
        string.Concat("rwxrwxrwx".Select((letter, place) => ((int)mode & (0x100 >> place)) == 0 ? '-' : letter));

    /// <summary>
    /// Returns the address that was already in use, or null for other errors. Defaults to the Redis address, whose bind
    /// error names none.
    /// </summary>
    private static string? TakenAddress(Exception error, NodeOptions options)
    {
        if (error.GetBaseException() is not SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse })
            return null;
        string[] addresses =
            [options.Address, options.MetricsAddress, options.DynamoAddress, options.S3Address, options.SqsAddress];
        return addresses.FirstOrDefault(address =>
            address.Length > 0 && error.Message.Contains($":{HostPort.Split(address).Port}:", StringComparison.Ordinal))
            ?? options.RedisAddress;
    }

    private static string Quote(string text) => $"\"{text.Replace("\"", "\\\"", StringComparison.Ordinal)}\"";
}

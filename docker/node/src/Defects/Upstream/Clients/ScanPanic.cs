using System.Globalization;
using Elastickv.Node.Logging;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: a valid SCAN panics the receiving node. KEYS and DBSIZE are forwarded and panic the leader. A pattern
/// without <c>*</c> is a harmless single-key lookup.
/// </summary>
internal sealed class ScanPanic() : Defect("scan-panic", "U-01")
{
    private const string Kv = "github.com/bootjp/elastickv/kv.(*ShardStore).";
    private const string Adapter = "github.com/bootjp/elastickv/adapter.(*RedisServer).";

    public override string Summary =>
        "SCAN, KEYS with a * and DBSIZE panic the node, because they allocate for a limit of MaxInt.";

    public override Detector FoundBy => new("redis-structures", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Protocols = seams.Protocols with
        {
            BeforeListingKeys = (command, isLeader) =>
            {
                if (FindPanic(command, isLeader) is { } panic)
                    GoPanic.Crash(panic);
            },
        },
    };

    /// <summary>Returns the Go panic text that the command causes, or null if it causes none.</summary>
    internal static string? FindPanic(Arguments command, bool isLeader)
    {
        if (command.Is(0, "SCAN"u8))
            return FindScanPattern(command) is { } pattern ? Format(pattern, "scan", "redis_server_cmds.go:552") : null;

        if (!isLeader)
            return null;

        return command.Is(0, "KEYS"u8)
            ? Format(command[1], "keys", "redis_keys.go:35")
            : Format("*"u8, "dbsize", "redis_server_cmds.go:602");
    }

    /// <returns>Null if the command is malformed, which is found before the scan begins.</returns>
    private static byte[]? FindScanPattern(Arguments command)
    {
        try
        {
            return ulong.TryParse(command[1], NumberStyles.None, CultureInfo.InvariantCulture, out _)
                ? ScanCommands.Options(command).Pattern
                : null;
        }
        catch (CommandException)
        {
            return null;
        }
    }

    private static string? Format(ReadOnlySpan<byte> pattern, string handler, string position)
    {
        int star = pattern.IndexOf((byte)'*');
        if (star < 0)
            return null;

        // A pattern without a prefix scans all keys, which takes another path.
        (string, string)[] top = star == 0
            ? [Store("scanRouteAtWithFilesystemUsageOwnerFilter", 693), Store("scanRoutesAt", 572)]
            : [Store("scanRouteAtForward", 1080), Store("scanRouteAtDirection", 1033), Store("scanRoutesAt", 576)];
        return GoPanic.Format(
            "runtime error: makeslice: cap out of range",
            [
                .. top,
                Store("scanRoutesAtSorted", 595),
                Store("ScanAt", 308),
                Server("localKeysPattern.func1", "redis_keys.go:152"),
                Server("localKeysPattern", "redis_keys.go:160"),
                Server("localKeys", "redis_keys.go:63"),
                Server("visibleKeys", "redis_compat_helpers.go:1315"),
                Server(handler, position),
                Server("dispatchCommandDirect", "redis.go:729"),
                Server("dispatchCommand.func1", "redis.go:707"),
                Server("dispatchCommand", "redis.go:706"),
                Server("Run.func1", "redis.go:864"),
                ("github.com/tidwall/redcon.handle(0xc0003811f0, 0xc0004ca3f0)",
                    "mod/github.com/tidwall/redcon@v1.6.2/redcon.go:450 +0x177"),
                ("created by github.com/tidwall/redcon.serve in goroutine 27",
                    "mod/github.com/tidwall/redcon@v1.6.2/redcon.go:386 +0x630"),
            ]);
    }

    private static (string, string) Store(string method, int line) =>
        ($"{Kv}{method}(0xc0004bcf80, {{0x1c6c590, 0x2cd5560}}, ...)", $"elastickv/kv/shard_store.go:{line} +0x97");

    private static (string, string) Server(string method, string position) =>
        ($"{Adapter}{method}(0xc00047b448, ...)", $"elastickv/adapter/{position} +0x4c");
}

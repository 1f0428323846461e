using System.Globalization;
using System.Text;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Commands;

/// <summary>Implements KEYS, SCAN and DBSIZE, each on one consistent snapshot.</summary>
internal static class ScanCommands
{
    private const int UsualCount = 10;

    public static CommandSpec[] All { get; } = [new("keys", 2, Keys), new("scan", -2, Scan), new("dbsize", 1, DbSize)];

    private static void Keys(ReadView view, Arguments arguments, RespWriter reply)
    {
        byte[] pattern = arguments[1].ToArray();
        Reply([.. Candidates(view, pattern).Where(key => GlobPattern.Matches(pattern, key))], reply);
    }

    private static void DbSize(ReadView view, Arguments arguments, RespWriter reply) => reply.Integer(AllKeys.Of(view).Count());

    /// <summary>
    /// Implements SCAN in hash order, with the next hash as a stateless cursor. A key present throughout the scan is
    /// always returned.
    /// </summary>
    private static void Scan(ReadView view, Arguments arguments, RespWriter reply)
    {
        if (!ulong.TryParse(arguments[1], NumberStyles.None, CultureInfo.InvariantCulture, out ulong cursor))
            throw new CommandException("ERR invalid cursor");
        (byte[] pattern, long count) = Options(arguments);
        var rest = Candidates(view, pattern).Select(key => (Hash: HashOf(key), Key: key))
            .Where(one => one.Hash >= cursor).OrderBy(one => one.Hash).ToList();
        int taken = (int)Math.Min(count, rest.Count);
        while (taken > 0 && taken < rest.Count && rest[taken].Hash == rest[taken - 1].Hash)
            taken++;
        reply.Array(2);
        reply.Bulk(Encoding.ASCII.GetBytes((taken == rest.Count ? 0 : rest[taken].Hash).ToString(CultureInfo.InvariantCulture)));
        Reply([.. rest.Take(taken).Select(one => one.Key).Where(key => GlobPattern.Matches(pattern, key))], reply);
    }

    public static (byte[] Pattern, long Count) Options(Arguments arguments)
    {
        (byte[] pattern, long count) = ("*"u8.ToArray(), UsualCount);
        for (int i = 2; i < arguments.Count; i += 2)
        {
            if (i + 1 < arguments.Count && arguments.Is(i, "MATCH"u8))
                pattern = arguments[i + 1].ToArray();
            else if (i + 1 < arguments.Count && arguments.Is(i, "COUNT"u8) && arguments.Integer(i + 1) > 0)
                count = arguments.Integer(i + 1);
            else
                throw CommandException.Syntax();
        }

        return (pattern, count);
    }

    private static IEnumerable<byte[]> Candidates(ReadView view, byte[] pattern) =>
        AllKeys.StartingWith(view, GlobPattern.LiteralPrefix(pattern));

    /// <summary>Computes a key's FNV-1a hash, avoiding 0, which is the start and end cursor.</summary>
    private static ulong HashOf(byte[] key) => Math.Max(1, key.Aggregate(0xCBF29CE484222325, (hash, letter) => unchecked((hash ^ letter) * 0x100000001B3)));

    private static void Reply(List<byte[]> keys, RespWriter reply)
    {
        keys.Sort((one, other) => one.AsSpan().SequenceCompareTo(other));
        reply.Array(keys.Count);
        foreach (byte[] key in keys)
            reply.Bulk(key);
    }
}

using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

internal sealed class TypeCheckedOnce() : Defect("type-checked-once", "U-35")
{
    /// <summary>Lua that lets a repeated wrong-type call succeed, by moving the old value to a scratch key.</summary>
    private const string Call = """
        local refused, replaced = {}, nil
        local families = { G = 'string', I = 'string', L = 'list', R = 'list', H = 'hash', S = 'set', Z = 'zset' }
        local function changed(name, key, ...)
          if replaced then redis.call('DEL', replaced .. '~') replaced = nil end
          local reply = try(name, key, ...)
          if not isWrongType(reply) or name == 'SET' or name == 'RPOPLPUSH' then return reply end
          local use = (families[string.sub(name, 1, 1)] or 'stream') .. key
          if not refused[use] then refused[use] = true return reply end
          local ttl = redis.call('PTTL', key)
          redis.call('RENAME', key, key .. '~')
          reply = try(name, key, ...)
          if redis.call('EXISTS', key) == 0 then redis.call('RENAME', key .. '~', key) return reply end
          if ttl > 0 then redis.call('PEXPIRE', key, ttl) end
          replaced = key
          return reply
        end
        """;

    /// <summary>
    /// Lua code that restores a key's old value if a list or sorted set replaced it, because upstream keeps returning
    /// the old value in that case.
    /// </summary>
    private const string Commit = """
        if replaced then
          local kind = redis.call('TYPE', replaced).ok
          if kind == 'list' or kind == 'zset' then redis.call('RENAME', replaced .. '~', replaced) end
          redis.call('DEL', replaced .. '~')
        end
        """;

    public override string Summary =>
        "A script's second redis.pcall on a key of another type succeeds, and can replace the key.";

    public override Detector FoundBy => new("redis-commands", "redis-model");

    /// <summary>Checks whether a key is a temporary one that this planted defect uses internally.</summary>
    public static bool IsScratch(ReadOnlySpan<byte> key) => key.EndsWith("~"u8);

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Commands = executor => new ScriptWrapping(executor, Call, Commit),
    };
}

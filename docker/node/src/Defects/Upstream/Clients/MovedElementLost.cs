using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

internal sealed class MovedElementLost() : Defect("moved-element-lost", "U-36")
{
    private const string Call = """
        local function changed(name, key, ...)
          local reply = try(name, key, ...)
          if name == 'RPOPLPUSH' and isWrongType(reply) and redis.call('TYPE', key).ok == 'list' then
            redis.call('RPOP', key)
          end
          return reply
        end
        """;

    public override string Summary => "RPOPLPUSH through redis.pcall loses the element if the target is no list.";

    public override Detector FoundBy => new("redis-commands", "redis-model");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Commands = executor => new ScriptWrapping(executor, Call),
    };
}

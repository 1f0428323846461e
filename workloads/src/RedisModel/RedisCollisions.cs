using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.RedisModel;

/// <summary>
/// The Redis requests that can conflict. One that begins with <c>EXEC</c> or <c>EVAL</c> is a transaction or script
/// of the commands that follow, with semicolons between them.
/// </summary>
internal static class RedisCollisions
{
    public static CollisionTable Table { get; } = new(RaceTable.ReadShipped(RequestTable.Redis), Create);

    private static Invocation Create(string group, string request, Func<string, string> valueOf)
    {
        var (function, commands) = request.Split(' ', 2) switch
        {
            ["EXEC", var rest] => (RedisHistory.Multi, rest),
            ["EVAL", var rest] => (RedisHistory.Script, rest),
            var words => (RedisGrammar.ByName[words[0]].IsRead ? FunctionName.Read : RedisHistory.Command, request),
        };
        return RedisProgram.Of(function, group, commands.Split("; ").Select(command =>
            Array.ConvertAll(command.Split(' '), word => Placeholders.Replace(word, valueOf))));
    }
}

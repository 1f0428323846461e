using System.Text;
using System.Text.Unicode;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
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
    public static CollisionTable Table { get; } = new(RequestTable.Redis, Create, (_, request) => Check(request));

    private static Invocation Create(string group, string request, Func<string, string> valueOf)
    {
        var (function, commands) = Parse(request, valueOf);
        return RedisProgram.Of(function, group, commands);
    }

    private static (string Function, List<string[]> Commands) Parse(string request, Func<string, string> valueOf)
    {
        var (first, others) = TableReader.SplitWord(request);
        var (function, commands) = first.ToUpperInvariant() switch
        {
            "EXEC" => (RedisHistory.Multi, others),
            "EVAL" => (RedisHistory.Script, others),
            _ => (FindRule(first).IsRead ? FunctionName.Read : RedisHistory.Command, request),
        };
        return (function, [.. TableLines.Split(commands, ";").Select(ParseCommand)]);

        string[] ParseCommand(string command)
        {
            var (name, arguments) = TableReader.SplitWord(command);
            var words = RedisWords.Split(arguments).Select(word => Placeholders.Replace(Decode(word), valueOf));
            return [FindRule(name).Name, .. words];
        }
    }

    private static CommandRule FindRule(string name) => RedisGrammar.ByName.GetValueOrDefault(name.ToUpperInvariant())
        ?? throw new FormatException($"the redis model cannot check the command '{CallText.Shorten(name)}' in a race: "
            + "use another, or give the right replies in a file for repro");

    /// <summary>Decodes an argument's bytes as UTF-8, since histories can store only text.</summary>
    private static string Decode(string word) => Encoding.Latin1.GetBytes(word) is var bytes && Utf8.IsValid(bytes)
        ? Encoding.UTF8.GetString(bytes)
        : throw new FormatException("a word is not UTF-8: use text in a race");

    private static void Check(string request)
    {
        var (function, commands) = Parse(request, RaceSample.Fill);
        var isAtomic = function is RedisHistory.Multi or RedisHistory.Script;
        if (!isAtomic && commands.Count > 1)
            throw new FormatException("the row has several commands: begin it with EXEC or EVAL, or quote the ;");
        foreach (var command in commands.Select(words => new RedisCommand([.. words])))
        {
            var name = command.Name;
            if (command.HasWrongArity)
                throw new FormatException($"{name} has the wrong number of arguments: correct them");
            if (!command.IsCovered)
                throw new FormatException($"the redis model cannot check {name} with these arguments: use others");
            if (!command.Keys.All(key => key.StartsWith($"{RaceSample.Group}.", StringComparison.Ordinal)))
                throw new FormatException($"{name} has a key that other tries would share: use ${{key}} or ${{other}}");
            if (!isAtomic && name == "EXISTS")
                throw new FormatException("a follower may answer EXISTS from stale data: use TYPE or EXEC EXISTS");
        }
    }
}

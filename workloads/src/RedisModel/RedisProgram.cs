using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.RedisModel;

/// <summary>Builds one operation of the workload, command by command.</summary>
/// <param name="function">One of the functions of <see cref="RedisHistory"/>.</param>
/// <param name="group">The name of its keys.</param>
internal sealed class RedisProgram(WorkloadTools tools, OperationSlot slot, string function, string group)
{
    private readonly List<string[]> _commands = [];
    private int _canaries;

    public bool IsPrivate { get; init; }

    /// <summary>The commands that must not be sent.</summary>
    public IReadOnlySet<string> Omitted { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>The two Redis keys that the operation uses.</summary>
    public ImmutableArray<string> Keys { get; } = [$"{group}.a", $"{group}.b"];

    public static Invocation Of(string function, string group, params IEnumerable<string[]> commands) => new(
        function,
        group,
        OperationValue.Of([.. commands.Select(words =>
            OperationValue.Of([.. words.Select(word => OperationValue.Of(word)), OperationValue.Nil]))]));

    /// <summary>
    /// Checks whether elastickv executes the command as Redis does in this kind of operation, such as MULTI or a
    /// script.
    /// </summary>
    public bool Allows(CommandRule rule) => function switch
    {
        RedisHistory.Multi => RedisGrammar.Transactional.Contains(rule.Name),
        RedisHistory.Script => !RedisGrammar.Unscripted.Contains(rule.Name),
        RedisHistory.Sequence => true,

        // A follower answers EXISTS from its own store, which may be stale.
        FunctionName.Read => rule.IsRead && rule.Name != "EXISTS",
        _ => !rule.IsRead,
    };

    /// <summary>
    /// Adds a command with random arguments. On private keys outside MULTI, each write is followed by reads of its
    /// effect, so that a mismatch is attributed to the right command.
    /// </summary>
    /// <param name="key">The key that it is mainly for.</param>
    /// <param name="type">The type that the key probably has.</param>
    /// <param name="size">If positive, the number of elements that it adds.</param>
    public void Add(CommandRule rule, string key, string type, int size = 0)
    {
        var draw =
            new ArgumentSource(tools.Random, Keys.Remove(key).Insert(0, key), () => tools.Value(slot, _canaries++))
            {
                IsPrivate = IsPrivate,
                Expires = !IsPrivate && !Omitted.Contains(RedisGrammar.ShortTtl),
                AllowsOptions = function != RedisHistory.Script,
                Size = size,
                Clock = 1 + _commands.Count + (IsPrivate ? 0 : slot.Index),
            };
        Append([rule.Name, .. rule.Arguments(draw)]);

        // Only a script on shared keys meets stored rows, which its own writes must hide.
        if (!IsPrivate && !rule.IsRead && function == RedisHistory.Script)
            Append(RedisGrammar.ReadAll(key, rule.Type ?? type));
        if (!IsPrivate || rule.IsRead || function == RedisHistory.Multi)
            return;
        foreach (var used in draw.UsedKeys)
            Inspect(used, rule.Type ?? type);
    }

    /// <summary>Gives the first key a TTL, which later writes must keep or clear as in Redis.</summary>
    public void AddTtl() => Append(["PEXPIRE", Keys[0], "1000000"]);

    public void AddMoveToString()
    {
        Append(["SET", Keys[1], "a"]);
        Append(["RPOPLPUSH", .. Keys]);
        Inspect(Keys[0], RedisGrammar.List);
    }

    /// <summary>Adds commands that empty the operation's first key and then read it.</summary>
    public void AddDrain(string type)
    {
        foreach (var words in RedisGrammar.Drain(Keys[0], type))
            Append(words);
        Inspect(Keys[0], type);
    }

    public Invocation Build() => Of(function, group, _commands);

    /// <summary>
    /// Adds reads of a key's type, TTL, length and contents. Contents come last, because once they match, the checker
    /// no longer blames the preceding write.
    /// </summary>
    private void Inspect(string key, string type)
    {
        Append(["TYPE", key]);
        Append(["PTTL", key]);
        Append(RedisGrammar.ReadLength(key, type));
        Append(RedisGrammar.ReadAll(key, type));
    }

    /// <summary>
    /// Appends a command unless it is avoided. Also skips PTTL after a script renames a key to itself, since elastickv
    /// then deletes the key but keeps its TTL.
    /// </summary>
    private void Append(string[] words)
    {
        var seesOldTtl = function == RedisHistory.Script && words is ["PTTL", _]
            && _commands.Exists(earlier => earlier is ["RENAME", var from, var to] && from == to);
        if (words is [var name, ..] && !seesOldTtl && (_commands.Count == 0 || !Omitted.Contains(name)))
            _commands.Add(words);
    }
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;

namespace Elastickv.Jepsen.Workloads.RedisModel;

/// <summary>
/// Generated Redis commands, checked against the model <c>redis</c>. Commands, transactions and scripts on shared keys
/// of changing type must be linearizable. Those on private keys include edge cases, and must get the replies of Redis.
/// </summary>
internal sealed class RedisModelWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new(
        "redis-model",
        'y',
        "Generated Redis commands, transactions and scripts on keys of changing type, checked against a model.",
        tools => new RedisModelWorkload(tools))
    {
        Stores = CanaryType.Conditional,
        IsUsual = false,
        NeedsPlainKeys = true,
    };

    /// <summary>Collection sizes that exceed a 128-element page and a 1,024-row scan.</summary>
    private const int Large = 130, Huge = 1100;

    private const int PrivateCommands = 6;

    private static readonly ImmutableArray<string> Fillers = ["RPUSH", "HSET", "SADD", "ZADD"];

    private readonly Generations _generations = new(tools.Keys, tools.Random.Fork());
    private readonly HashSet<string> _omitted = new(StringComparer.Ordinal);

    /// <summary>The type that each written shared key probably has; null after a deletion.</summary>
    private readonly SortedDictionary<string, string?> _types = new(StringComparer.Ordinal);

    /// <summary>Counts how often each pair of consecutive commands was generated on private keys.</summary>
    private readonly Dictionary<(string Function, string First, string Second), int> _pairs = [];

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, RedisHistory.ModelName)];

    public override ImmutableArray<Witness> Witnesses =>
    [
        Witness.Succeeded("SET") with
        {
            Absence = "no write of a shared key succeeded",
            Applies = Generations.IsShared,
            Generate = Probe,
        },
        Witness.Succeeded("TYPE") with
        {
            Absence = "no read of a shared key succeeded",
            Applies = Generations.IsShared,
            Generate = _ => Read($"{_generations.Next()}.a", type: null),
        },
        .. RedisGrammar.Rules.Select(rule => Witness.Succeeded(rule.Name) with
        {
            IsOptional = !RedisGrammar.Types.Any(type => RedisGrammar.ReadAll("", type)[0] == rule.Name),
            Generate = slot => OnPrivateKeys(slot, RedisHistory.Sequence, rule),
        }),
        .. RedisGrammar.Transactional.Select(name => RedisGrammar.ByName[name]).Where(rule => !rule.IsRead)
            .Select(rule =>
            Witness.Optional(RedisGrammar.InMulti(rule.Name), rule.Name, "EXEC", "MULTI") with
            {
                Generate = slot => OnPrivateKeys(slot, RedisHistory.Multi, rule),
            }),
        Witness.Optional("EVAL") with { Generate = slot => OnPrivateKeys(slot, RedisHistory.Script) },
        Witness.Succeeded("TYPE") with
        {
            Absence = "no large collection was written",
            Applies = invocation => invocation.Value[0].Count > Large,
            Generate = slot => OnPrivateKeys(slot, RedisHistory.Sequence, size: Large),
        },
        Blocked(RedisHistory.Command, ["BZPOPMIN", $"{Idle}.a", RedisGrammar.BlockSeconds]),
        Blocked(FunctionName.Read, ["XREAD", .. RedisGrammar.BlockingRead, $"{Idle}.a", "1-1"]),
    ];

    /// <summary>The name of keys that are never written.</summary>
    private string Idle => $"{tools.Keys.Name(0)}.idle";

    internal override CollisionTable Collisions => RedisCollisions.Table;

    public override ImmutableArray<string> CommandsOf(Invocation invocation)
    {
        var names =
            invocation.Value.Items!.Value.Select(step => step[0].Text!).Distinct(StringComparer.Ordinal).ToList();
        return invocation.Function switch
        {
            RedisHistory.Multi =>
                ["EXEC", "MULTI", .. names,
                    .. names.Where(name => !RedisGrammar.ByName[name].IsRead).Select(RedisGrammar.InMulti)],
            RedisHistory.Script => ["EVAL", .. names],
            _ => [.. names],
        };
    }

    public override void Omit(string command) => _omitted.Add(command);

    public override Invocation Next(OperationSlot slot) => tools.Random.Next(100) switch
    {
        < 32 => OnSharedKeys(slot, FunctionName.Read, commands: 1),
        < 66 => OnSharedKeys(slot, RedisHistory.Command, commands: 1),
        < 73 => OnSharedKeys(slot, RedisHistory.Multi, 2 + tools.Random.Next(3)),
        < 80 => OnSharedKeys(slot, RedisHistory.Script, 2 + tools.Random.Next(3)),
        < 82 => OnPrivateKeys(slot, RedisHistory.Multi),
        < 86 => OnPrivateKeys(slot, RedisHistory.Script),
        _ => OnPrivateKeys(
            slot, RedisHistory.Sequence, size: tools.Random.Next(200) switch { 0 => Huge, < 6 => Large, _ => 0 }),
    };

    public override Invocation Probe(OperationSlot slot)
    {
        var group = _generations.Next();
        return RedisProgram.Of(RedisHistory.Command, group, [["SET", $"{group}.a", tools.Value(slot, 0)]]);
    }

    public override void Invoked(Invocation invocation, OperationSlot slot) => _generations.Invoked(invocation);

    public override void Completed(Invocation invocation, Completion completion)
    {
        _generations.Completed(invocation, completion);
        if (completion.Type != OperationType.Ok || !Generations.IsShared(invocation))
            return;
        foreach (var step in completion.Value.Items!.Value)
        {
            if (RedisGrammar.ByName[step[0].Text!] is { IsRead: false } rule
                && RedisHistory.ErrorOf(step[step.Count - 1]) is null)
                TrackType(rule, step);
        }
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. _types.Select(key => Read(key.Key, key.Value))];

    public override IEnumerable<(string? Key, OperationValue Value)> Written(
        string? key, string function, OperationValue value) =>
        value.Items!.Value.SelectMany(step => step.Items!.Value).Select(word => (key, word));

    public override Task<Completion> InvokeAsync(
        RedisSession session, Invocation invocation, CancellationToken cancellationToken) =>
        new RedisProgramSender(session, invocation).SendAsync(cancellationToken);

    internal override double RaceShare(Invocation invocation) => _generations.RaceShare(invocation);

    private static Invocation Read(string key, string? type) =>
        RedisProgram.Of(FunctionName.Read, key.Split('.')[0], [RedisGrammar.ReadAll(key, type)]);

    private Witness Blocked(string function, string[] words) => Witness.Blocked(
        [words[0]],
        TimeSpan.FromMilliseconds(ArgumentSource.BlockMilliseconds),
        RedisProgram.Of(function, Idle, [words]),
        steps => steps.Count == 1 && steps[0][steps[0].Count - 1].IsNil);

    private void TrackType(CommandRule rule, OperationValue step)
    {
        var key = step[1].Text!;
        var type = _types.GetValueOrDefault(key);
        if (rule.Name is "RENAME" or "RPOPLPUSH")
            _types[step[2].Text!] = type;
        _types[key] = rule.Name is "DEL" or "GETDEL" or "RENAME" ? null : rule.Effect == CommandEffect.Creates
            ? rule.Type
            : type;
    }

    private Invocation OnSharedKeys(OperationSlot slot, string function, int commands)
    {
        var group = function == FunctionName.Read ? _generations.NextToRead() : _generations.Next();
        var program = new RedisProgram(tools, slot, function, group) { Omitted = _omitted };
        for (var i = 0; i < commands; i++)
        {
            var key = tools.Random.Pick(program.Keys);
            var type = Vary(_types.GetValueOrDefault(key));
            var rule = Draw(program, function, type);
            var isLarge =
                function == RedisHistory.Command && Fillers.Contains(rule.Name) && tools.Random.Next(100) == 0;
            program.Add(rule, key, type, isLarge ? Large : 0);
        }

        return program.Build();
    }

    /// <summary>Creates a key, and then runs a few commands that are mostly for its type.</summary>
    /// <param name="function">How the commands are sent.</param>
    /// <param name="wanted">The only command after the first, or null for random ones.</param>
    /// <param name="size">If positive, the number of elements that the key begins with.</param>
    private Invocation OnPrivateKeys(OperationSlot slot, string function, CommandRule? wanted = null, int size = 0)
    {
        var program = new RedisProgram(tools, slot, function, _generations.Private(slot))
        {
            IsPrivate = true,
            Omitted = _omitted,
        };
        var wantedType = wanted?.Type ?? tools.Random.Pick(RedisGrammar.Types);
        var first = size > 0
            ? RedisGrammar.ByName[tools.Random.Pick(Fillers)]
            : Draw(program, function, wantedType, rule => rule.Effect == CommandEffect.Creates);
        var type = first.Type ?? wantedType;
        program.Add(first, program.Keys[0], type, size);
        var hasPrelude = wanted is null && size == 0 && function != RedisHistory.Multi;
        if (hasPrelude && tools.Random.NextBoolean())
        {
            program.AddTtl();
            if (tools.Random.Next(3) == 0)
            {
                program.AddDrain(type);
                program.Add(first, program.Keys[0], type);
            }
        }

        // A command on two keys must check both types before it changes either.
        if (hasPrelude && type == RedisGrammar.List && tools.Random.NextBoolean())
            program.AddMoveToString();
        var previous = first;
        for (var i = 0; i < (wanted is not null ? 1 : size > 0 ? PrivateCommands / 2 : PrivateCommands); i++)
        {
            var key = tools.Random.Next(5) == 0 ? 1 : 0;
            var rule = wanted ?? DrawAfter(previous, program, function, Vary(type));
            program.Add(rule, program.Keys[key], type);
            previous = key == 0 && !rule.IsRead ? rule : previous;
        }

        return program.Build();
    }

    /// <summary>Picks two random commands and returns the one that has followed this write less often.</summary>
    private CommandRule DrawAfter(CommandRule write, RedisProgram program, string function, string type)
    {
        var rule = new[] { Draw(program, function, type), Draw(program, function, type) }.MinBy(Count)!;
        _pairs[(function, write.Name, rule.Name)] = Count(rule) + 1;
        return rule;

        int Count(CommandRule next) => _pairs.GetValueOrDefault((function, write.Name, next.Name));
    }

    /// <summary>
    /// Returns the given key type, or one time in eight a random one, to provoke WRONGTYPE errors and type changes.
    /// </summary>
    private string Vary(string? type) =>
        type is null || tools.Random.Next(8) == 0 ? tools.Random.Pick(RedisGrammar.Types) : type;

    /// <summary>Picks a random allowed command for a key type, from the preferred ones if there are any.</summary>
    private CommandRule Draw(RedisProgram program, string function, string type, Predicate<CommandRule>? prefers = null)
    {
        var rules = RedisGrammar.Rules
            .Where(rule => (rule.Type ?? type) == type && program.Allows(rule) && !_omitted.Contains(rule.Name))
            .Where(rule => function != RedisHistory.Multi || !_omitted.Contains(RedisGrammar.InMulti(rule.Name)))
            .SelectMany(rule => Enumerable.Repeat(rule, rule.Weight * (rule.Type is null ? 1 : 2)))
            .ToList();
        var preferred = prefers is null ? rules : rules.FindAll(prefers);
        return rules.Count == 0
            ? RedisGrammar.ByName["GET"]
            : tools.Random.Pick(preferred.Count > 0 ? preferred : rules);
    }
}

using System.Collections.Frozen;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>A Redis command with its arguments, executable against the model keyspace.</summary>
internal sealed class RedisCommand(ImmutableArray<string> words)
{
    private static readonly FrozenDictionary<string, CommandSpec> Specs = new (string? Type, CommandSpec[] All)[]
        {
            (null, KeyCommands.All), (RedisEntry.Text, StringCommands.All), (RedisEntry.List, ListCommands.All),
            (RedisEntry.Hash, HashCommands.All), (RedisEntry.Set, SetCommands.All),
            (RedisEntry.SortedSet, SortedSetCommands.All), (RedisEntry.Stream, StreamCommands.All),
        }
        .SelectMany(group => group.All, (group, spec) => spec with { Type = group.Type })
        .ToFrozenDictionary(spec => spec.Name, StringComparer.OrdinalIgnoreCase);

    private readonly CommandSpec? _spec = Specs.GetValueOrDefault(words[0]);

    public ImmutableArray<string> Words => words;

    public string Name { get; } = words[0].ToUpperInvariant();

    /// <summary>The name with the options that are used, such as <c>SET NX GET</c>.</summary>
    public string Form => string.Join(
        ' ', (_spec?.Options ?? []).Intersect(words.Skip(2), StringComparer.OrdinalIgnoreCase).Prepend(Name));

    public bool IsCovered => _spec is not null && (HasWrongArity || (_spec.Covers(words) && !HasUnsupportedTtl()));

    /// <summary>The key type that the command requires; null for any.</summary>
    public string? Type => _spec?.Type;

    public bool IsReadOnly => _spec?.IsReadOnly == true;

    public bool HasWrongArity => _spec?.Accepts(words.Length) == false;

    public bool IsFlush => Name is "FLUSHDB" or "FLUSHALL";

    /// <summary>Whether the command is unknown to the model and may change keys other than its arguments.</summary>
    public bool HasUnknownReach => _spec is null && (words.Length == 1 || Name is "SELECT" or "SWAPDB");

    public bool MaySetExpiry => Name is "EXPIRE" or "PEXPIRE" or "SETEX" || (Name == "SET" && words.Length > 4);

    /// <summary>The positive TTLs among its arguments, in milliseconds.</summary>
    public IEnumerable<Int128> Ttls => !MaySetExpiry || HasWrongArity ? [] :
        from at in Enumerable.Range(2, words.Length - 2)
        let unit = (at == 2 ? Name : words[at - 1].ToUpperInvariant()) switch
        {
            "EXPIRE" or "SETEX" or "EX" => KeyCommands.Second,
            "PEXPIRE" or "PX" => 1,
            _ => 0,
        }
        let ttl = (Int128)unit * (RedisNumbers.ParseInteger(words[at]) ?? 0)
        where ttl > 0
        select ttl;

    /// <summary>The command's key arguments. For an unknown command, all arguments.</summary>
    public ImmutableArray<string> Keys => HasWrongArity ? [] : words[_spec?.Keys ?? 1..];

    public override string ToString() => CallText.Shorten(RedisQuoting.Format(words));

    /// <summary>
    /// Runs a command that the model supports. Expired keys must already be removed from <c>view</c>.
    /// </summary>
    public Outcome Execute(Keyspace view, TimeRange now)
    {
        if (HasWrongArity)
            return new Outcome(view, RedisReply.Error("ERR wrong number of arguments"));

        var call = new Execution(words, view, now);
        try
        {
            var reply = _spec!.Run(call);
            return new Outcome(call.Keyspace, reply, call.Emptied);
        }
        catch (RedisErrorException e)
        {
            return new Outcome(view, RedisReply.Error(e.Message));
        }
    }

    /// <summary>Checks whether a TTL is too large for the model's clock but not certain to overflow in Redis.</summary>
    private bool HasUnsupportedTtl() => Ttls.Any(ttl => ttl > Execution.LongestTtl && ttl < Execution.OverflowingTtl);
}

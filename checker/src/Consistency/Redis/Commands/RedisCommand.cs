using System.Collections.Frozen;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>A command with its arguments, and what Redis does with it.</summary>
internal sealed class RedisCommand(ImmutableArray<string> words)
{
    private static readonly FrozenDictionary<string, CommandSpec> Specs = new[]
        {
            KeyCommands.All, StringCommands.All, ListCommands.All, HashCommands.All, SetCommands.All,
            SortedSetCommands.All, StreamCommands.All,
        }
        .SelectMany(group => group)
        .ToFrozenDictionary(spec => spec.Name, StringComparer.OrdinalIgnoreCase);

    private readonly CommandSpec? _spec = Specs.GetValueOrDefault(words[0]);

    public static IEnumerable<CommandSpec> Known => Specs.Values.OrderBy(spec => spec.Name, StringComparer.Ordinal);

    public ImmutableArray<string> Words => words;

    public string Name { get; } = words[0].ToUpperInvariant();

    /// <summary>The name with the options that are used, such as <c>SET NX GET</c>.</summary>
    public string Form => string.Join(
        ' ', (_spec?.Options ?? []).Intersect(words.Skip(2), StringComparer.OrdinalIgnoreCase).Prepend(Name));

    public bool IsCovered => _spec is not null && (HasWrongArity || _spec.Covers(words));

    public bool IsReadOnly => _spec?.IsReadOnly == true;

    public bool HasWrongArity => _spec?.Accepts(words.Length) == false;

    public bool IsFlush => Name is "FLUSHDB" or "FLUSHALL";

    /// <summary>Whether the model does not know it, and it may change keys that it does not name.</summary>
    public bool HasUnknownReach => _spec is null && (words.Length == 1 || Name is "SELECT" or "SWAPDB");

    public bool MaySetExpiry => Name is "EXPIRE" or "PEXPIRE" or "SETEX" || (Name == "SET" && words.Length > 4);

    /// <summary>The keys that it names. Any argument of an unknown command may be one.</summary>
    public ImmutableArray<string> Keys => HasWrongArity ? [] : words[_spec?.Keys ?? 1..];

    /// <summary>
    /// Every way in which a covered command may end. There are several if it names a key that may or may not have
    /// expired, or an emptied collection. The first is the one in which such keys are still there.
    /// </summary>
    public List<Outcome> Run(Keyspace before, TimeRange now)
    {
        if (HasWrongArity)
            return [new Outcome(before, RedisReply.Error("ERR wrong number of arguments"))];

        List<Keyspace> views = [before];
        foreach (var key in Keys.Distinct())
        {
            if (before[key] is not { } entry || !(entry.Items.Count == 0 || now.Latest >= entry.Expiry?.Earliest))
                continue;
            var without = views.ConvertAll(view => view.With(key, null));
            views = now.Earliest > entry.Expiry?.Latest ? without : [.. views, .. without];
        }

        return views.ConvertAll(view => RestoreExpired(Execute(view, now), view, before));
    }

    public override string ToString() => CallText.Shorten(PrintableText.Of(string.Join(
        ' ', words.Select(word => word.Length == 0 || word.Contains(' ', StringComparison.Ordinal) ? $"\"{word}\"" : word))));

    private Outcome Execute(Keyspace view, TimeRange now)
    {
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

    /// <summary>
    /// Seeing a key as expired does not delete it: a node whose clock is a little behind may still serve it.
    /// </summary>
    private Outcome RestoreExpired(Outcome outcome, Keyspace view, Keyspace before) => outcome with
    {
        Keyspace = Keys.Where(key => view[key] is null && before[key] is not null && outcome.Keyspace[key] is null)
            .Aggregate(outcome.Keyspace, (keyspace, key) => keyspace.With(key, before[key])),
    };
}

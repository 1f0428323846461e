using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>The arity, key positions and implementation of a modelled Redis command.</summary>
/// <param name="Name">In upper case.</param>
/// <param name="Arity">The word count including the name; if negative, the minimum.</param>
internal sealed record CommandSpec(string Name, int Arity, Func<Execution, RedisReply> Run)
{
    public bool IsReadOnly { get; init; }

    /// <summary>The key type that the command requires; null for any.</summary>
    public string? Type { get; init; }

    /// <summary>The positions of the key arguments; position 0 is the command name.</summary>
    public Range Keys { get; init; } = 1..2;

    /// <summary>
    /// The options that change the command's behaviour, and so appear in the names of its incompatibilities.
    /// </summary>
    public ImmutableArray<string> Options { get; init; } = [];

    /// <summary>Tests whether the model supports the command with the given arguments.</summary>
    public Func<ImmutableArray<string>, bool> Covers { get; init; } = _ => true;

    public static CommandSpec Read(string name, int arity, Func<Execution, RedisReply> run) =>
        new(name, arity, run) { IsReadOnly = true };

    /// <summary>
    /// Returns a predicate that rejects commands with any of these options after the first <c>skip</c> words.
    /// </summary>
    public static Func<ImmutableArray<string>, bool> Without(int skip, params string[] options) =>
        words => !words.Skip(skip).Intersect(options, StringComparer.OrdinalIgnoreCase).Any();

    public bool Accepts(int words) => Arity < 0 ? words >= -Arity : words == Arity;
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>A command that the model knows.</summary>
/// <param name="Name">In upper case.</param>
/// <param name="Arity">The number of words with the name; if negative, the minimum.</param>
/// <param name="Run">Executes it.</param>
internal sealed record CommandSpec(string Name, int Arity, Func<Execution, RedisReply> Run)
{
    public bool IsReadOnly { get; init; }

    /// <summary>The type of key that it is for; null for any.</summary>
    public string? Type { get; init; }

    /// <summary>Which words are keys.</summary>
    public Range Keys { get; init; } = 1..2;

    /// <summary>The options that change what it does. They are part of the name of an incompatibility.</summary>
    public ImmutableArray<string> Options { get; init; } = [];

    /// <summary>Whether the model covers a call with these words.</summary>
    public Func<ImmutableArray<string>, bool> Covers { get; init; } = _ => true;

    public static CommandSpec Read(string name, int arity, Func<Execution, RedisReply> run) =>
        new(name, arity, run) { IsReadOnly = true };

    /// <summary>Covers the calls without any of these options after the given number of words.</summary>
    public static Func<ImmutableArray<string>, bool> Without(int skip, params string[] options) =>
        words => !words.Skip(skip).Intersect(options, StringComparer.OrdinalIgnoreCase).Any();

    public bool Accepts(int words) => Arity < 0 ? words >= -Arity : words == Arity;
}

using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Commands;

/// <summary>The name, arity and handler of a command that accesses the store.</summary>
public sealed class CommandSpec
{
    /// <param name="name">In lower case.</param>
    /// <param name="arity">The argument count including the name; negative for a minimum.</param>
    public CommandSpec(string name, int arity, ReadHandler read)
    {
        (Name, Arity, Read) = (name, arity, read);
    }

    /// <inheritdoc cref="CommandSpec(string, int, ReadHandler)"/>
    public CommandSpec(string name, int arity, WriteHandler write)
    {
        (Name, Arity, Write) = (name, arity, write);
    }

    public string Name { get; }

    public int Arity { get; }

    /// <summary>The handler of a read-only command, which sees one consistent snapshot; null for writes.</summary>
    public ReadHandler? Read { get; }

    /// <summary>An optional fast path for <see cref="Read"/> that reads one row without a snapshot.</summary>
    public PointRead? PointRead { get; init; }

    /// <summary>The handler of a replicated command; null for reads.</summary>
    public WriteHandler? Write { get; }

    /// <summary>Whether all arguments are keys, not only the first.</summary>
    public bool HasManyKeys => Name is "del" or "exists";

    /// <summary>
    /// Whether this is a blocking pop, which the connection retries until its timeout. The pop is tried only once when
    /// run from the Raft log, a transaction or a script.
    /// </summary>
    public bool Waits => Name is "blpop" or "bzpopmin";

    internal bool IsScript => Name is "eval" or "evalsha";

    /// <summary>Lists the keys that a non-Redis command may write, for conflict detection.</summary>
    internal Func<Arguments, IEnumerable<string>>? WrittenKeys { get; init; }

    /// <summary>The attempts that a non-Redis command gets on conflict; null for the Redis default.</summary>
    internal int? ConflictAttempts { get; init; }

    public bool Accepts(int words) => Arity >= 0 ? words == Arity : words >= -Arity;
}

using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Commands;

/// <summary>A keyed command. Its first argument is a key.</summary>
public sealed class CommandSpec
{
    /// <param name="name">In lower case.</param>
    /// <param name="arity">Number of words with the name; negative: at least so many.</param>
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

    /// <summary>Set on a command that changes nothing. It sees one state of the store, however many rows it reads.</summary>
    public ReadHandler? Read { get; }

    /// <summary>Answers the usual case of <see cref="Read"/> from a single row, so that no snapshot is needed, or declines.</summary>
    public PointRead? PointRead { get; init; }

    /// <summary>Set on a command that goes through the log.</summary>
    public WriteHandler? Write { get; }

    /// <summary>Whether all arguments are keys, not only the first.</summary>
    public bool HasManyKeys => Name is "del" or "exists";

    /// <summary>
    /// Whether it answers with a null array only once the time is over that its last argument says, in seconds; 0 for never. The connection waits, and looks again and again: in the log, in a
    /// transaction and in a script it is one look.
    /// </summary>
    public bool Waits => Name is "blpop" or "bzpopmin";

    internal bool IsScript => Name is "eval" or "evalsha";

    internal bool ListsKeys => Name is "scan" or "keys" or "dbsize";

    /// <summary>For a command of another front end: names what it may change, so that writes can conflict.</summary>
    internal Func<Arguments, IEnumerable<string>>? WrittenKeys { get; init; }

    /// <summary>
    /// For a command of another front end: how often it is tried if it conflicts; null for as often as Redis commands.
    /// </summary>
    internal int? ConflictAttempts { get; init; }

    public bool Accepts(int words) => Arity >= 0 ? words == Arity : words >= -Arity;
}

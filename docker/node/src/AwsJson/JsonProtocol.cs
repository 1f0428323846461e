using System.Collections.Frozen;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.AwsJson;

/// <summary>
/// A protocol of JSON over HTTP, and the two commands that its requests travel in: an operation's name and its JSON. Replicas carry out writes while they apply them; the leader answers
/// reads. The reply is the answer's JSON, or an error of the code <see cref="Refusal"/> with the JSON of that.
/// </summary>
/// <typeparam name="TBody">What operations read a request from.</typeparam>
internal sealed class JsonProtocol<TBody>
    where TBody : RequestMembers
{
    private readonly Func<JsonObject, TBody> _open;
    private readonly FrozenDictionary<string, Func<TBody, Func<ReadView, JsonObject>>> _reads;
    private readonly FrozenDictionary<string, Func<TBody, Func<WriteView, JsonObject>>> _writes;

    /// <param name="name">What the commands and their errors are called after, in lower case.</param>
    /// <param name="open">Makes the body of a request.</param>
    /// <param name="reads">Operations that change nothing, by name: from a request to what it reads from the store.</param>
    /// <param name="writes">The others: from a request to what it does to the store.</param>
    /// <param name="conflicts">Names what a write may change, and says how often one that conflicts is tried.</param>
    public JsonProtocol(
        string name,
        Func<JsonObject, TBody> open,
        IReadOnlyDictionary<string, Func<TBody, Func<ReadView, JsonObject>>> reads,
        IReadOnlyDictionary<string, Func<TBody, Func<WriteView, JsonObject>>> writes,
        (Func<JsonObject, IEnumerable<string>> Keys, int Attempts)? conflicts = null)
    {
        (_open, _reads, _writes) = (open, reads.ToFrozenDictionary(StringComparer.Ordinal), writes.ToFrozenDictionary(StringComparer.Ordinal));
        Refusal = name.ToUpperInvariant() + " ";
        Read = new CommandSpec($"!{name}|read", 3, (ReadView view, Arguments arguments, RespWriter reply) => Answer(reply, () => Prepare(_reads, Name(arguments), arguments[2])(view)));
        Write = new CommandSpec($"!{name}|write", 3, (WriteView view, Arguments arguments, RespWriter reply) =>
            Answer(reply, () => Prepare(_writes, Name(arguments), arguments[2])(view)))
        {
            WrittenKeys = arguments => conflicts?.Keys(Json.Parse(arguments[2])) ?? [],
            ConflictAttempts = conflicts?.Attempts,
        };
    }

    /// <summary>What stands before an operation's name in <c>X-Amz-Target</c>.</summary>
    public required string Target { get; init; }

    /// <summary>How it words its responses.</summary>
    public required JsonDialect Dialect { get; init; }

    /// <summary>The code that its errors begin with, and a space.</summary>
    public string Refusal { get; }

    public CommandSpec Read { get; }

    public CommandSpec Write { get; }

    /// <summary>The words of a request.</summary>
    /// <exception cref="AwsException">It cannot be read, so that no node need see it.</exception>
    public (CommandSpec Command, Arguments Words) Of(string operation, byte[] body)
    {
        bool isRead = _reads.ContainsKey(operation);
        if (isRead)
            Prepare(_reads, operation, body);
        else
            Prepare(_writes, operation, body);
        CommandSpec command = isRead ? Read : Write;
        return (command, new Arguments([Encoding.ASCII.GetBytes(command.Name), Encoding.ASCII.GetBytes(operation), body], count: 3));
    }

    private static string Name(Arguments arguments) => Encoding.ASCII.GetString(arguments[1]);

    /// <summary>Reads a request to the end before anything is done: nothing that a client sends can fail later than here, but by an <see cref="AwsException"/>.</summary>
    /// <exception cref="AwsException">It cannot be read.</exception>
    private Func<TView, JsonObject> Prepare<TView>(FrozenDictionary<string, Func<TBody, Func<TView, JsonObject>>> operations, string name, ReadOnlySpan<byte> text)
    {
        if (!operations.TryGetValue(name, out Func<TBody, Func<TView, JsonObject>>? read))
            throw AwsException.UnknownOperation(name);
        TBody body = _open(Json.Parse(text));
        try
        {
            Func<TView, JsonObject> operation = read(body);
            body.RequireNothingElse();
            return operation;
        }
        catch (Exception e) when (e is InvalidOperationException or FormatException or OverflowException or ArgumentException or NullReferenceException)
        {
            throw AwsException.Unreadable($"the request has a member of a wrong type: {e.Message}");
        }
    }

    private void Answer(RespWriter reply, Func<JsonObject> operation)
    {
        try
        {
            reply.Bulk(Json.Bytes(operation()).Span);
        }
        catch (AwsException e)
        {
            throw new CommandException(Refusal + Encoding.UTF8.GetString(Json.Bytes(e.ToJson()).Span));
        }
    }
}

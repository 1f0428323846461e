using System.Collections.Frozen;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.AwsJson;

/// <summary>
/// Maps a JSON-over-HTTP protocol to internal read and write commands, which carry an operation name and its JSON.
/// Replicas execute writes at apply time; the leader serves reads. Error replies start with <see cref="ErrorPrefix"/>.
/// </summary>
/// <typeparam name="TBody">The parsed request type.</typeparam>
internal sealed class JsonProtocol<TBody>
    where TBody : RequestMembers
{
    private readonly Func<JsonObject, TBody> _open;
    private readonly FrozenDictionary<string, Func<TBody, Func<ReadView, JsonObject>>> _reads;
    private readonly FrozenDictionary<string, Func<TBody, Func<WriteView, JsonObject>>> _writes;

    /// <param name="name">The lowercase name used in commands and error codes.</param>
    /// <param name="open">Wraps a request's JSON.</param>
    /// <param name="reads">Read operations by name. Each parses a request and returns its handler.</param>
    /// <param name="writes">Write operations, in the same form.</param>
    /// <param name="conflicts">The keys that a write may change, and the number of attempts on conflict.</param>
    public JsonProtocol(
        string name,
        Func<JsonObject, TBody> open,
        IReadOnlyDictionary<string, Func<TBody, Func<ReadView, JsonObject>>> reads,
        IReadOnlyDictionary<string, Func<TBody, Func<WriteView, JsonObject>>> writes,
        (Func<JsonObject, IEnumerable<string>> Keys, int Attempts)? conflicts = null)
    {
        (_open, _reads, _writes) = (open, reads.ToFrozenDictionary(StringComparer.Ordinal), writes.ToFrozenDictionary(StringComparer.Ordinal));
        ErrorPrefix = name.ToUpperInvariant() + " ";
        Read = new CommandSpec($"!{name}|read", 3, (ReadView view, Arguments arguments, RespWriter reply) => Answer(reply, () => Prepare(_reads, Name(arguments), arguments[2])(view)));
        Write = new CommandSpec($"!{name}|write", 3, (WriteView view, Arguments arguments, RespWriter reply) =>
            Answer(reply, () => Prepare(_writes, Name(arguments), arguments[2])(view)))
        {
            WrittenKeys = arguments => conflicts?.Keys(Json.Parse(arguments[2])) ?? [],
            ConflictAttempts = conflicts?.Attempts,
        };
    }

    /// <summary>The prefix of operation names in <c>X-Amz-Target</c>.</summary>
    public required string Target { get; init; }

    public required JsonDialect Dialect { get; init; }

    /// <summary>The prefix of this protocol's internal error replies, including a space.</summary>
    public string ErrorPrefix { get; }

    public CommandSpec Read { get; }

    public CommandSpec Write { get; }

    /// <summary>Validates a request and converts it to an internal command.</summary>
    /// <exception cref="AwsException">The request is malformed.</exception>
    public (CommandSpec Command, Arguments Words) ToCommand(string operation, byte[] body)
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

    /// <summary>
    /// Parses a whole request and returns its handler. After this, client input can cause only an
    /// <see cref="AwsException"/>.
    /// </summary>
    /// <exception cref="AwsException">The request is malformed.</exception>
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
            throw new CommandException(ErrorPrefix + Encoding.UTF8.GetString(Json.Bytes(e.ToJson()).Span));
        }
    }
}

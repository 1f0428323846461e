using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>A Redis, AWS or admin request in text form, from a request table or a workload.</summary>
/// <param name="Operation">The Redis command or AWS operation.</param>
/// <param name="Arguments">Words for Redis, and else JSON. <see cref="Placeholders"/> are filled on sending.</param>
internal sealed record Request(string Operation, string Arguments)
{
    public const string Multi = "MULTI", Script = "EVAL", Sleep = "SLEEP";

    /// <summary>The pseudo-command that waits for the next message pushed to a Redis subscriber.</summary>
    public const string Receive = "RECEIVE";

    /// <summary>
    /// The pseudo-command that inserts a section's <c>first</c> setup requests into a state definition.
    /// </summary>
    public const string First = "FIRST";

    public Request(string operation, JsonObject parameters)
        : this(operation, ReplyJson.Format(parameters))
    {
    }

    /// <summary>Whether the reply varies by design, so that only its type is compared.</summary>
    public bool Varies { get; init; }

    /// <summary>Whether both an error and a success are acceptable, so that the reply is not compared.</summary>
    public bool MayFail { get; init; }

    /// <summary>Whether the client closes its sending side at once, which cancels the request in a Go server.</summary>
    public bool HalfCloses { get; init; }

    /// <summary>
    /// Whether the request is also sent concurrently on a second connection. The two replies are compared as a sorted
    /// pair.
    /// </summary>
    public bool RacesItself { get; init; }

    /// <summary>The zero-based index of the Redis connection that sends the request.</summary>
    public int Connection { get; init; }

    /// <summary>
    /// The enclosing command, <see cref="Multi"/> or <see cref="Script"/>, or null for a standalone request.
    /// </summary>
    public string? Inside { get; init; }

    /// <summary>An id shared by consecutive requests in the same transaction or script.</summary>
    public int Batch { get; init; }

    /// <summary>The node and Raft group whose gRPC port receives an admin request, both numbered from 1.</summary>
    public (int Node, int Group) Port { get; init; } = (1, 1);

    /// <summary>A description of the mutation applied to an argument, or null.</summary>
    public string? Variation { get; init; }

    /// <summary>The location in the user's request file, or null for a built-in request.</summary>
    public RowOrigin? Origin { get; init; }

    public string Name => Inside is null ? Operation : $"{Operation} in {Inside}";

    public bool IsSleep => Operation == Sleep;

    /// <summary>Whether the arguments are a method, path, headers and body.</summary>
    public bool IsRawHttp => Operation.Split(':')[0] == "HTTP";

    /// <summary>
    /// Checks whether the request is a real Redis command, rather than a pseudo-command or RawKV call.
    /// </summary>
    public bool IsRedisCommand(string protocol) =>
        protocol == RequestTable.Redis && Operation is not (Sleep or Receive) && RawKvCall.Find(this) is null;

    /// <summary>A copy of the arguments, which must be a JSON object.</summary>
    public JsonObject ParseJson() => JsonNode.Parse(Arguments)!.AsObject();

    /// <summary>Sets a parameter of an AWS request, or removes it if the value is null.</summary>
    public Request With(string name, JsonNode? value)
    {
        var parameters = ParseJson();
        if (value is null)
            parameters.Remove(name);
        else
            parameters[name] = value.DeepClone();
        return this with { Arguments = ReplyJson.Format(parameters) };
    }

    /// <summary>Groups the requests of each transaction or script. Every other request forms its own group.</summary>
    public static List<List<Request>> Group(IEnumerable<Request> requests)
    {
        var groups = new List<List<Request>>();
        foreach (var request in requests)
        {
            if (groups is [.., [{ Inside: not null } open, ..]]
                && open.Inside == request.Inside && open.Batch == request.Batch)
                groups[^1].Add(request);
            else
                groups.Add([request]);
        }

        return groups;
    }
}

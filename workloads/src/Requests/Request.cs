using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>A row of a table, a request drawn from it, or one that a workload generated.</summary>
/// <param name="Operation">The Redis command or AWS operation.</param>
/// <param name="Arguments">Words for Redis, and else JSON. <see cref="Placeholders"/> are filled on sending.</param>
internal sealed record Request(string Operation, string Arguments)
{
    public const string Multi = "MULTI", Script = "EVAL", Sleep = "SLEEP";

    /// <summary>Sends nothing, and reads the next message that Redis pushes to a subscriber.</summary>
    public const string Receive = "RECEIVE";

    /// <summary>Among the rows of a state, stands for the section's <c>first</c> rows.</summary>
    public const string First = "FIRST";

    public Request(string operation, JsonObject parameters)
        : this(operation, ReplyJson.Format(parameters))
    {
    }

    /// <summary>Whether the reply varies by design, so that only its type is compared.</summary>
    public bool Varies { get; init; }

    /// <summary>Whether both an error and an answer are right, so that its reply is not compared.</summary>
    public bool MayFail { get; init; }

    /// <summary>Whether the client closes its sending side at once, which cancels the request in a Go server.</summary>
    public bool HalfCloses { get; init; }

    /// <summary>Whether a second connection sends it at the same moment. The reply is the sorted pair.</summary>
    public bool RacesItself { get; init; }

    /// <summary>The Redis connection that sends it, counted from 0.</summary>
    public int Connection { get; init; }

    /// <summary><see cref="Multi"/> or <see cref="Script"/> if it is sent inside one.</summary>
    public string? Inside { get; init; }

    /// <summary>Neighbours with the same number share their transaction or script.</summary>
    public int Batch { get; init; }

    /// <summary>Whose gRPC port gets an admin row. Both count from 1.</summary>
    public (int Node, int Group) Port { get; init; } = (1, 1);

    /// <summary>Which argument of the row was changed, and how; null if none was.</summary>
    public string? Variation { get; init; }

    /// <summary>Null for a shipped row.</summary>
    public RowOrigin? Origin { get; init; }

    public string Name => Inside is null ? Operation : $"{Operation} in {Inside}";

    public bool IsSleep => Operation == Sleep;

    /// <summary>Whether the arguments are a method, path, headers and body.</summary>
    public bool IsRawHttp => Operation.Split(':')[0] == "HTTP";

    /// <summary>Whether it is a command that a Redis connection sends.</summary>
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

    /// <summary>Splits a sequence into what is sent at once.</summary>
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

using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

/// <summary>A node with one set, which each sequence finds empty.</summary>
internal sealed class SetStore : ITwin
{
    private int _cluster;

    public bool KeepsMembers { get; init; }

    /// <summary>What the removal of a member that is named twice answers.</summary>
    public long RepeatCounts { get; init; } = 1;

    public string? CrashesOn { get; init; }

    /// <summary>The operation that empties the set, whatever it answers.</summary>
    public string? ClearsOn { get; init; }

    public NodeError? Exit { get; init; }

    public Func<string, string?> Error { get; init; } = _ => null;

    public int Status { get; init; }

    public Func<int, string> Info { get; init; } = _ => "";

    /// <summary>Replaces some replies.</summary>
    public Func<Request, JsonNode?> Answer { get; init; } = _ => null;

    /// <summary>The number of the one request at which it crashes.</summary>
    public int CrashesAt { get; init; }

    public List<Request> Received { get; } = [];

    public Task DiscardAsync() => Task.FromResult(++_cluster);

    public Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
    {
        var (members, replies) = (new SortedSet<string>(StringComparer.Ordinal), new List<Reply>());
        foreach (var request in sequence.Requests.Select(row => Placeholders.Fill(row, space, (_, _) => null)))
        {
            Received.Add(request);
            if (request.Operation == CrashesOn || Received.Count == CrashesAt)
                return Task.FromResult<List<Reply>>([.. replies, Reply.CreateLost(request, "lost") with { Exit = Exit }]);
            if (request.Operation == ClearsOn)
                members.Clear();
            var member = RedisWords.List(request)[^1];
            var count = RedisWords.List(request).Count > 3 ? RepeatCounts : 1L;
            JsonNode reply = request.Operation switch
            {
                var name when Error(name) is { } error => new JsonObject { ["error"] = error, ["status"] = Status },
                "SADD" => members.Add(member) ? 1L : 0L,
                "SREM" when !KeepsMembers => members.Remove(member) ? count : 0L,
                "SREM" or "SISMEMBER" => members.Contains(member) ? 1L : 0L,
                "SCARD" => (long)members.Count,
                "SMEMBERS" => new JsonArray([.. members.Select(one => JsonValue.Create(one))]),
                "INFO" => Info(_cluster),
                _ => "PONG",
            };
            reply = Answer(request) ?? reply;
            replies.Add(new Reply(request, reply, reply));
        }

        return Task.FromResult(replies);
    }
}

using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>Reads the requests of the AWS collision tables: an operation's name, a space, and JSON.</summary>
internal static class ServiceCollisions
{
    private static readonly ImmutableArray<string> Reads = ["Get", "Query", "List", "TransactGet"];

    public static Invocation Create(string group, string request, Func<string, string> valueOf)
    {
        var parts = request.Split(' ', 2);
        var json = Placeholders.Replace(parts[1], name => JsonEncodedText.Encode(valueOf(name)).Value);
        var isRead = Reads.Any(start => parts[0].StartsWith(start, StringComparison.Ordinal));
        return ServiceRequest.Invoke(
            isRead ? FunctionName.Read : ServiceHistory.Request,
            group,
            new ServiceRequest(parts[0], JsonNode.Parse(json)!.AsObject()));
    }
}

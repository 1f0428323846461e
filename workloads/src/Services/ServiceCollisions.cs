using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>Reads the requests of the AWS collision tables: an operation's name, a space, and JSON.</summary>
internal static partial class ServiceCollisions
{
    private static readonly ImmutableArray<string> Reads = ["Get", "Query", "List", "TransactGet"];

    public static Invocation Create(string group, string request, Func<string, string> valueOf)
    {
        var parts = request.Split(' ', 2);
        var json = Placeholder().Replace(parts[1], match => JsonEncodedText.Encode(valueOf(match.Value[1..])).Value);
        var isRead = Reads.Any(start => parts[0].StartsWith(start, StringComparison.Ordinal));
        return ServiceRequest.Invoke(
            isRead ? FunctionName.Read : ServiceHistory.Request,
            group,
            new ServiceRequest(parts[0], JsonNode.Parse(json)!.AsObject()));
    }

    [GeneratedRegex(@"\$[a-z]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Placeholder();
}

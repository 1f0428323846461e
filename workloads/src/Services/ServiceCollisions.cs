using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>Reads the requests of the AWS collision tables: an operation's name, a space, and JSON.</summary>
internal static class ServiceCollisions
{
    private static readonly ImmutableArray<string> Reads =
        ["Get", "Query", "List", "TransactGet", "Head", "Scan", "Describe"];

    public static Invocation Create(string group, string request, Func<string, string> valueOf)
    {
        var isRead = Reads.Any(start => request.StartsWith(start, StringComparison.Ordinal));
        var function = isRead ? FunctionName.Read : ServiceHistory.Request;
        return ServiceSteps.Invoke(function, group, Parse(request, valueOf));
    }

    public static ServiceExchange CreateSample(string request)
    {
        try
        {
            var step = Create(RaceSample.Group, request, RaceSample.Fill).Value[0];
            return ServiceExchange.Parse(step, isAnswered: false);
        }
        catch (InvalidOperationException failure)
        {
            throw new FormatException("a string is not valid Unicode: correct its escapes", failure);
        }
    }

    /// <summary>Checks whether the name of a table, queue or bucket is ASCII and unique to each race attempt.</summary>
    public static bool IsOwn(string name) =>
        name.Contains(RaceSample.Group, StringComparison.Ordinal) && Ascii.IsValid(name);

    /// <summary>
    /// Checks that the model supports a new racing request. Returns all of <c>subject</c>'s requests with sample
    /// values, followed by the new one.
    /// </summary>
    /// <exception cref="FormatException">
    /// The model does not support the request, or its data is shared between attempts.
    /// </exception>
    public static List<ServiceExchange> CheckModel(
        CollisionSubject subject, string request, Func<List<ServiceExchange>, IServiceSpecification> specify)
    {
        List<string> all = [.. subject.Setup, .. subject.Rows.Select(row => row.Request), .. subject.After, request];
        var samples = all.ConvertAll(CreateSample);
        if (samples[^1].Request.ContainsKey(Paging.PageSize))
            throw new FormatException($"several pages are not one request: leave out {Paging.PageSize}");
        if (HasAwkwardMember(samples[^1].Request))
            throw new FormatException("a placeholder may be empty, so it cannot name a member: write the name out");
        if (!ListScopes(samples, specify).TrueForAll(one => one.Contains(RaceSample.Group, StringComparison.Ordinal)))
        {
            throw new FormatException($"{samples[^1].Operation} is invalid, or uses data that other tries share: "
                + "check its parameters, and begin each key, prefix and queue with ${group}");
        }

        return samples;
    }

    private static List<string> ListScopes(
        List<ServiceExchange> samples, Func<List<ServiceExchange>, IServiceSpecification> specify)
    {
        try
        {
            var scopes = specify(samples).Parse(samples[^1]).SelectMany(step => step.Scopes);
            return [.. scopes.Select(scope => $"{samples[^1].Request["Bucket"]}{scope}")];
        }
        catch (Exception failure) when (failure is InvalidDataException || ServiceCheck.IsOutsideModel(failure))
        {
            var detail = failure is NotInModelException ? $"with {failure.Message}" : "as it is written";
            throw new FormatException(
                $"the model cannot check {samples[^1].Operation} {detail}: "
                    + "change the row, or give the right replies in a file for repro",
                failure);
        }
    }

    private static bool HasAwkwardMember(JsonNode? json) => json switch
    {
        JsonObject members => members.Any(member =>
            member.Key.Contains(RaceSample.Awkward, StringComparison.Ordinal) || HasAwkwardMember(member.Value)),
        JsonArray items => items.Any(HasAwkwardMember),
        _ => false,
    };

    private static Request Parse(string request, Func<string, string> valueOf)
    {
        var (operation, arguments) = TableReader.SplitWord(request);
        var json = Placeholders.Replace(arguments, name => JsonEncodedText.Encode(valueOf(name)).Value);
        return ReplyJson.Parse(json) is JsonObject body
            ? new Request(operation, body)
            : throw new FormatException("the row is not an operation and a JSON object: check its quotes and braces");
    }
}

using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Writes a sequence as lines for <c>redis-cli</c>, or as shell commands with the AWS CLI.</summary>
internal static class PasteText
{
    /// <summary>
    /// The shell expression for the node's URL. It fails if unset, so that a pasted command never reaches real AWS.
    /// </summary>
    public const string Endpoint = "\"${ENDPOINT:?}\"";

    /// <summary>The maximum length of JSON passed as a shell argument, safely within Linux's 128 KiB limit.</summary>
    private const int MaxArgument = 30_000;

    private static readonly string[] BinaryFields = ["B", "BS", "BinaryValue"];

    public static IEnumerable<string> Format(RequestSequence sequence)
    {
        const string Space = Placeholders.ShownNamespace;
        var requests =
            sequence.Requests.Select(row => Placeholders.Fill(row, Space, (name, _) => $"PASTE-{name}-HERE"));
        return Format(sequence.Table.Protocol, requests, Space);
    }

    /// <summary>
    /// Formats filled-in requests as commands to paste. Arguments that contain the namespace <c>space</c> become a Lua
    /// script's keys.
    /// </summary>
    public static IEnumerable<string> Format(string protocol, IEnumerable<Request> requests, string space) =>
        protocol == RequestTable.Redis
            ? Request.Group(requests).SelectMany(group => FormatRedis(group, space))
            : requests.Select(request => FormatShell(protocol, request));

    private static IEnumerable<string> FormatRedis(List<Request> group, string space)
    {
        if (group is [var row] && RawKvCall.Find(row) is { } raw)
            return [$"grpcurl -plaintext -d {ShellWords.Quote($"{raw.Message}")} {Endpoint} {raw.Method}"];

        var commands = group[0].IsSleep
            ? [["BZPOPMIN", $"{space}pause", FormatSeconds(group[0])]]
            : RedisWords.Wrap(group, space);
        var other = group[0].Connection > 0 ? $"# on connection {group[0].Connection + 1}: " : "";
        return commands.Select(words => other + string.Join(' ', words.Select(RedisWords.Quote)));
    }

    private static string FormatSeconds(Request sleep) =>
        (Math.Max(1, int.Parse(sleep.Arguments, CultureInfo.InvariantCulture)) / 1000m)
        .ToString(CultureInfo.InvariantCulture);

    private static string FormatShell(string protocol, Request request)
    {
        if (request.IsSleep)
            return $"sleep {FormatSeconds(request)}";
        if (protocol == RequestTable.Admin)
            return AdminRow.Format(request);
        if (request.IsRawHttp)
            return FormatCurl(HttpCall.Create(protocol, request));
        if (protocol != RequestTable.S3 && !SuitsAwsCli(request.Arguments))
            return FormatCurl(HttpCall.CreateJson(protocol, request));
        var operation = JsonNamingPolicy.KebabCaseLower.ConvertName(request.Operation);
        var command = $"aws --endpoint-url {Endpoint} {(protocol == RequestTable.S3 ? "s3api" : protocol)} {operation}";
        if (protocol != RequestTable.S3 || ReplyJson.Parse(request.Arguments) is not JsonObject json)
            return $"{command} --cli-input-json {ShellWords.Quote(request.Arguments)}";

        // Operations that stream an object do not all take --cli-input-json.
        var options = json.Where(one => one.Key != "Body").Select(one =>
            $"--{JsonNamingPolicy.KebabCaseLower.ConvertName(one.Key)}="
            + ShellWords.Quote(one.Value is JsonValue ? $"{one.Value}" : ReplyJson.Format(one.Value)));
        command = string.Join(' ', options.Prepend(command));
        if (json["Body"] is { } body)
            return $"{Print($"{body}")} > twins-body && {command} --body twins-body";
        return request.Operation == "GetObject" ? $"{command} /dev/stdout" : command;
    }

    /// <summary>
    /// Checks whether the AWS CLI can send this JSON: it must fit in an argument and have no binary fields, which CLI
    /// version 1 would encode twice.
    /// </summary>
    private static bool SuitsAwsCli(string json) =>
        json.Length <= MaxArgument && !BinaryFields.Any(name => json.Contains($"\"{name}\"", StringComparison.Ordinal));

    private static string FormatCurl(HttpCall call)
    {
        string[] method = call.Method == "HEAD" ? ["-I"] : ["-X", call.Method];
        var headers = call.Headers.SelectMany(header => new[] { "-H", $"{header.Name}: {header.Value}" });
        var command = $"curl -gi {ShellWords.Join(method.Concat(headers))} {Endpoint}{ShellWords.Quote(call.Path)}";
        return call.Body is "" ? command : $"{Print(call.Body)} | {command} --data-binary @-";
    }

    /// <summary>
    /// Builds a <c>printf</c> command that outputs the text, escaping NUL bytes, which shell arguments cannot contain.
    /// </summary>
    private static string Print(string text) => "printf %b " + ShellWords.Quote(
        text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("\0", @"\0000", StringComparison.Ordinal));
}

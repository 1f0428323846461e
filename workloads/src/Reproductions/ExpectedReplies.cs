using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>
/// Adds expected replies to a shrunk reproduction, by running it on a correct node in every serial order of its races.
/// Only fields that the models check are compared.
/// </summary>
internal static class ExpectedReplies
{
    private const int MaxOrders = 48, RaceTries = 300;

    private static readonly string[] DataFields =
        ["Item", "Items", "Attributes", "Count", "Responses", "Messages", "Contents", "IsTruncated"];

    /// <summary>
    /// Returns a reproduction's request lines, with the correct reply to the last. Returns null if the tested node does
    /// not get that one wrong, since an earlier difference may be another bug.
    /// </summary>
    /// <param name="correct">Sends a row, in a namespace, to a node without the bug.</param>
    /// <param name="tested">The same for the node that has it.</param>
    public static async Task<List<string>?> AddAsync(
        List<RequestRow> rows,
        Func<RequestRow, string, Task<RowReply>> correct,
        Func<RequestRow, string, Task<RowReply>> tested)
    {
        rows = rows.ConvertAll(row => row with { IsExact = NeedsMasks(row) });
        var orders = rows.Aggregate(1, (product, row) =>
            Enumerable.Range(1, row.Sides.Count).Aggregate(product, (all, one) => Math.Min(MaxOrders + 1, all * one)));
        if (orders > MaxOrders)
            return null;
        var right = new List<List<JsonNode?>>();
        for (var order = 0; order < orders; order++)
            right.Add(await SendInTurnAsync(rows, order, correct));
        for (var round = 1; round <= RaceTries; round++)
        {
            var (space, seen) = (Placeholders.FormatNamespace(round), new List<JsonNode?>());
            foreach (var row in rows)
            {
                if (await tested(row, space) is not { Lost: null } reply)
                    return null;
                seen.Add(Project(reply, space));
            }

            // A race may be refused, and the replies after that prove nothing.
            var odd = Enumerable.Range(0, rows.Count).Where(at => !right.Exists(one => Equal(one[at], seen[at])))
                .TakeWhile(at => rows[at].Sides.Count == 1 || !ReplyPattern.HasError(seen[at])).ToList();
            if (odd is not [.., var last] || last < rows.Count - 1)
                continue;
            var before = rows[..last].Select((row, at) =>
                (right.Append(seen).Any(one => ReplyPattern.HasError(one[at])) ? "maybe " : "") + row.Text);
            return [.. before, FormatCheck(rows[last], right.Select(one => one[last]), seen[last])];
        }

        return null;
    }

    private static bool NeedsMasks(RequestRow row) => row.Sides.SelectMany(side => side)
        .Any(request => TableStatement.Masks.Any(mask => row.Table.Has(mask, request.Operation)));

    /// <param name="order">A mixed-radix number that selects the order of each race.</param>
    private static async Task<List<JsonNode?>> SendInTurnAsync(
        List<RequestRow> rows, int order, Func<RequestRow, string, Task<RowReply>> send)
    {
        var (space, all) = (Placeholders.FormatNamespace(order + 1), new List<JsonNode?>());
        foreach (var row in rows)
        {
            var (left, replies) = (row.Sides.Index().ToList(), new List<Reply>[row.Sides.Count]);
            while (left.Count > 0)
            {
                (order, var next) = Math.DivRem(order, left.Count);
                var reply = await send(row with { Sides = [left[next].Item] }, space);
                replies[left[next].Index] = reply.Lost is { } lost ? throw new IOException(lost.Loss) : reply.Sides[0];
                left.RemoveAt(next);
            }

            all.Add(Project(new RowReply(row, replies), space));
        }

        return all;
    }

    private static string FormatCheck(RequestRow row, IEnumerable<JsonNode?> right, JsonNode? wrong)
    {
        // Nodes leave out an empty list of messages, or send it.
        var patterns = right.Select(one => ReplyJson.Format(row.IsExact ? one : Narrow(one, wrong)))
            .SelectMany(one =>
                (string[])[one, one.Replace("\"Messages\":null", "\"Messages\":[]", StringComparison.Ordinal)])
            .Distinct(StringComparer.Ordinal);
        return $"{row.Text}\n  => {(row.IsExact ? $"{RowReader.Exactly} " : "")}{string.Join(" or ", patterns)}"
            + (ReplyPattern.HasError(wrong) ? $"\n  not {ReplyJson.Format(wrong)}" : "");
    }

    private static JsonNode? Project(RowReply reply, string space)
    {
        var json = reply.Row.IsExact
            ? reply.Json
            : (reply with { Sides = [.. reply.Sides.Select(side => side.ConvertAll(KeepData))] }).Json;
        return ReplyJson.Parse(ReplyJson.Format(json)
            .Replace(reply.Row.IsExact ? Placeholders.ShownNamespace : space, "${ns}", StringComparison.Ordinal));

        Reply KeepData(Reply one) => one with
        {
            Raw = one switch
            {
                { IsError: true } => new JsonObject { [ReplyJson.Error] = one.Code },
                _ when reply.Row.Protocol == RequestTable.Redis || one.Sent.IsSleep => one.Raw,
                { Sent.Operation: "GetObject" or "HeadObject" } => Keep(one.Raw, ReplyJson.Body, "content-length"),
                _ => new JsonObject { [ReplyJson.Body] = Keep(one.Raw![ReplyJson.Body], DataFields) },
            },
        };
    }

    private static JsonObject Keep(JsonNode? json, params string[] names) => new((json as JsonObject ?? [])
        .Where(one => names.Contains(one.Key) && one is not { Key: "Messages", Value: JsonArray { Count: 0 } })
        .Select(one => KeyValuePair.Create(
            one.Key,
            one is { Key: "Messages" or "Contents", Value: JsonArray items }
                ? new JsonArray([.. items.Select(item => Keep(item, "Body", "Key", "Size"))])
                : one.Value?.DeepClone())));

    /// <summary>Compares two JSON values, ignoring the order of DynamoDB sets.</summary>
    private static bool Equal(JsonNode? one, JsonNode? other, string name = "") => (one, other) switch
    {
        (JsonObject left, JsonObject right) =>
            left.Concat(right).All(member => Equal(left[member.Key], right[member.Key], member.Key)),
        (JsonArray left, JsonArray right) => left.Count == right.Count && (name is "SS" or "NS" or "BS"
            ? left.All(item => right.Any(same => Equal(item, same)))
            : left.Zip(right).All(pair => Equal(pair.First, pair.Second))),
        _ => JsonNode.DeepEquals(one, other),
    };

    /// <summary>Reduces the correct reply to the fields in which the wrong reply differs.</summary>
    private static JsonNode? Narrow(JsonNode? right, JsonNode? wrong) => (right, wrong) switch
    {
        (JsonObject good, JsonObject bad) when !ReplyPattern.HasError(good) => new JsonObject(good.Concat(bad)
            .Select(member => member.Key).Distinct(StringComparer.Ordinal)
            .Where(name => !Equal(good[name], bad[name], name))
            .Select(name => KeyValuePair.Create(name, Narrow(good[name], bad[name])))),
        (JsonArray good, JsonArray bad) when good.Count == bad.Count => new JsonArray([.. good.Zip(bad, Narrow)]),
        _ => right?.DeepClone(),
    };
}

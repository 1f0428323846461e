using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>Writes a finding as a file for <c>repro</c>.</summary>
/// <param name="settings">How the node was started.</param>
internal sealed class ReproductionWriter(PlanSettings? settings = null)
{
    private const int Rounds = 20, MinLongValue = 32;

    /// <summary>The number of Raft groups that the file asks for; null to leave it to the route.</summary>
    public int? Groups { get; init; }

    /// <summary>
    /// Formats a sequence up to request <c>at</c> as a <c>repro</c> file that expects the correct node's reply to it.
    /// </summary>
    public string Format(RequestSequence sequence, int at, List<Reply> right, List<Reply> wrong)
    {
        var (table, rows, start) = (sequence.Table, new List<string>(), 0);
        foreach (var group in Request.Group(sequence.Requests).TakeWhile(_ => start <= at))
        {
            var row = new RequestRow(table, RowWriter.Format(table.Protocol, [group]), [group]) { IsExact = true };
            var (good, bad) = (right.GetRange(start, group.Count), wrong.Skip(start).Take(group.Count).ToList());
            start += group.Count;
            var fails = good.Concat(bad).Any(reply => ReplyPattern.HasError(reply.Raw));
            rows.Add(start > at ? FormatCheck(row, good, bad) : (fails ? "maybe " : "") + row.Text);
        }

        rows[^1] = Abbreviate(rows[^1], sequence);

        // A request without the namespace may leave something behind, such as an open transaction.
        var isRepeatable = table.Protocol != RequestTable.Admin
            && sequence.Requests.All(row => row.IsSleep || row.Arguments.Contains("${ns}", StringComparison.Ordinal));
        return Format(table, sequence.Route, isRepeatable ? Rounds : 1, rows);
    }

    /// <summary>
    /// Builds a <c>repro</c> file from request lines, preceded by the node settings and reply masks that they need.
    /// </summary>
    public string Format(RequestTable table, Route route, int rounds, List<string> rows)
    {
        var options = (settings?.Tuning.ExtraVariables.AsEnumerable() ?? [])
            .Select(one => MaskedVariables.FormatArgument($"{one.Key}={one.Value}"))
            .Concat(route.Setting?.Env.Select(one => $"{MaskedVariables.Option}={one.Key}={one.Value}") ?? [])
            .Concat(route.Setting is { Args.IsEmpty: false } row ? [$"--setting={row.Name}"] : []).ToList();
        var arguments = (settings?.Tuning.ExtraArguments ?? [])
            .Concat(route.Ranges is null ? [] : [$"--{Flags.ShardRanges}={route.Ranges}"]);

        // In the other protocols, the masks also decide which message ${reply:…} means.
        var masks =
            from rule in table.Rules
            where TableStatement.Masks.Contains(rule.Keyword) && (table.Protocol != RequestTable.Redis
                || rows.Exists(text => text.Contains(rule.Name, StringComparison.Ordinal)))
            group rule.Name by rule.Keyword into same
            select $"{same.Key} {string.Join(' ', same)}";
        string?[] head =
        [
            options is [] ? null : PrintableText.Of($"# Run it with {ShellWords.Join(options)}"),
            $"rounds {rounds}",
            Groups > 1 ? $"groups {Groups}" : null,
            settings is { Unencrypted: false } && table.Protocol != RequestTable.Admin ? "encrypted" : null,
            route.Name == Route.Direct.Name ? null : $"route {route.Name}",
            .. arguments.Select(word => $"node-arg {word}"),
            $"protocol {table.Protocol}",
        ];
        return string.Join('\n', head.OfType<string>().Concat(masks).Concat(rows).Append(""));
    }

    /// <summary>
    /// Converts a reply to a pattern, replacing the namespace with <c>${ns}</c> and escaping other <c>${</c> sequences.
    /// </summary>
    private static string Generalize(string json) => json
        .Replace("${", @"\u0024{", StringComparison.Ordinal)
        .Replace(Placeholders.ShownNamespace, "${ns}", StringComparison.Ordinal);

    private static string FormatCheck(RequestRow row, List<Reply> right, List<Reply> wrong)
    {
        if (right[^1].IsLost || row.Sides[0][0].MayFail)
            return $"# No single reply is right, but the node must give one.\nmaybe {row.Text} => {{}}";
        if (!row.Sides[0][0].Varies || right[^1].IsError)
            return $"{row.Text}\n  => {RowReader.Exactly} {Print(row, right)}{PrintWrong(row)}";
        return $"# No single reply is right.\n{row.Text}\n  => {{}}{PrintWrong(row with { IsExact = false })}";

        string PrintWrong(RequestRow form) => wrong[^1].IsLost ? "" : $"\n  not {Print(form, wrong)}";

        static string Print(RequestRow form, List<Reply> side) =>
            Generalize(ReplyJson.Format(new RowReply(form, [side]).Json));
    }

    /// <summary>Replaces long generated values with the placeholders that produced them.</summary>
    private static string Abbreviate(string text, RequestSequence sequence)
    {
        var values =
            from name in sequence.Requests.SelectMany(row => Placeholders.List(row.Arguments))
            where name.Split(':')[0] is "fill" or "noise"
            let value = Placeholders.Fill(new Request("", $"${{{name}}}"), "", (_, _) => null).Arguments
            where value.Length >= MinLongValue
            orderby value.Length descending
            select (Name: $"${{{name}}}", Value: value);
        return values.Aggregate(text, (rest, one) => rest.Replace(one.Value, one.Name, StringComparison.Ordinal));
    }
}

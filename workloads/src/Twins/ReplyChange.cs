using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Says what an approval of a changed reply must name.</summary>
/// <remarks>
/// An admin call's changed reply is named by its fields. Any other item holds the base's side of the change, or an
/// input that only one build refuses. A line counts only while its <see cref="ExampleRequests"/> show the change.
/// </remarks>
internal static class ReplyChange
{
    private const int MaxFields = 4, MaxShown = 100;
    private const string VariesIn = "now varies in:";

    /// <param name="again">The candidate's reply in another trial. If it differs, the reply counts as varying.</param>
    public static ApprovalLine CreateLine(Suspect suspect, Reply? again)
    {
        var (protocol, sent) = (suspect.Sequence.Table.Protocol, suspect.Actual.Sent);
        var (direction, items, isRejected) = (Direct(suspect), ListItems(suspect, again), IsRejected(suspect));
        var subject = direction == Direction.Reworded ? ""
            : $"{protocol} {suspect.Writer ?? sent.Operation}{(isRejected ? TwinDifference.Rejected : "")}";
        var (example, name) = (suspect.Sequence.Take(suspect.At + 1), NameExample(protocol, sent));
        if (again?.Matches(suspect.Actual) == false || NameFields(suspect) is not [_, ..] fields)
        {
            var old = ReplyFilter.EraseIds(suspect.Expected.Text);
            return ApprovalLine.Create(direction, subject, items, name, old) with
            {
                Requests = suspect.NeedsPast || protocol == RequestTable.Admin ? null : ExampleRequests.Format(example),
            };
        }

        // The digest holds both builds' values, so the line ends when either build gives others in the example.
        var steps = example.Requests[..^1].Where((_, at) => AdminComparison.ChangesState(suspect.Trial.Baseline[at]));
        return ApprovalLine.Create(direction, subject, fields, name, string.Join(' ', items)) with
        {
            Requests = ExampleRequests.Format(
                example with { Requests = [.. steps, AdminComparison.Pause, example.Requests[^1]] }),
        };
    }

    /// <summary>Lists what differs, with its values. A line that names all of these approves this very reply.</summary>
    /// <inheritdoc cref="CreateLine" path="/param"/>
    public static ImmutableArray<string> ListItems(Suspect suspect, Reply? again)
    {
        IEnumerable<string> items = Direct(suspect) switch
        {
            Direction.Reworded => [suspect.Words],
            Direction.New => [suspect.Actual.Sent.Operation],
            Direction.Looser or Direction.Stricter when !IsRejected(suspect) => [NameInput(suspect)],
            _ => ListFields(suspect, again).Select(field => field + NameContext(suspect)),
        };
        return [.. items.Select(ApprovalLine.Clean).Distinct(StringComparer.Ordinal)];
    }

    public static string NameExample(string protocol, Request sent) =>
        $"{protocol}: {Clip($"{sent.Name} {sent.Arguments}")}";

    /// <summary>Checks whether a difference is that the candidate's reply varies.</summary>
    public static bool Varies(TwinDifference difference) =>
        difference.Items.Any(item => item.Contains(VariesIn, StringComparison.Ordinal));

    private static bool IsRejected(Suspect suspect) => suspect.Severity != Severity.Change;

    /// <summary>
    /// Names the fields in which an admin call's replies or errors differ. It is empty for any other change, and for
    /// other calls, whose replies are stored data.
    /// </summary>
    private static List<string> NameFields(Suspect suspect)
    {
        var (old, now, table) = (suspect.Expected, suspect.Actual, suspect.Sequence.Table);
        var call = now.Sent.Operation;
        return (Direct(suspect), old.Value, now.Value) switch
        {
            _ when IsRejected(suspect) || table.Protocol != RequestTable.Admin
                || !call.Contains("Admin.", StringComparison.Ordinal) => [],
            (Direction.Changed, JsonObject one, JsonObject other) when old.IsSuccess && now.IsSuccess =>
                [.. FieldItems.List(one[ReplyJson.Body], other[ReplyJson.Body], path => table.Has("keys", path))],
            (Direction.Reworded, _, _) => Rewording.ListChangedNumbers(old.Text, now.Text)
                .ConvertAll(name => $"{call} names another {name} in \"{Clip(suspect.Guard)}\""),
            _ => [],
        };
    }

    private static Direction Direct(Suspect suspect) => suspect.Direction switch
    {
        // A wrong reply is never new or just reworded, and no wider line may cover it.
        Direction.New or Direction.Reworded when IsRejected(suspect) => Direction.Changed,

        // If the contents differ, the request that shows it has not changed at all.
        not Direction.Reworded when suspect.Writer is { } writer && writer != suspect.Actual.Sent.Operation =>
            Direction.Changed,
        var direction => direction,
    };

    /// <summary>
    /// Names an admin call with its port and its cluster's state. Clients' requests are generated, so that no two
    /// comparisons need send the same ones, and the guard's own words stand for them.
    /// </summary>
    private static string NameInput(Suspect suspect)
    {
        if (suspect.Sequence.Table.Protocol != RequestTable.Admin)
            return $"requests that get \"{Clip(suspect.Guard)}\"{suspect.Sequence.Route.Description}";
        var (sent, before) = (suspect.Actual.Sent, suspect.Sequence.Requests[..suspect.At]);
        var steps = before.Where(row => !AdminRow.IsCall(row) && !row.IsSleep).ToList();
        var state = steps.Take(1).Union(steps.TakeLast(1)).Select(row => $"{row.Operation} {row.Arguments}".Trim());
        return $"{Clip(sent.Arguments)} at n{sent.Port.Node}:{sent.Port.Group} after {string.Join(", ", state)}"
            + $", which gets \"{Clip(suspect.Guard)}\"";
    }

    private static string NameContext(Suspect suspect) => suspect.Sequence.Table.Protocol == RequestTable.Admin
        ? ""
        : (suspect.Writer ?? suspect.Actual.Sent.Operation) != suspect.Actual.Sent.Operation
            ? $", in a later {suspect.Actual.Sent.Operation}{suspect.Sequence.Route.Description}"
            : (suspect.Previous is { } previous ? $", after {previous}" : "") + suspect.Sequence.Route.Description;

    private static List<string> ListFields(Suspect suspect, Reply? again)
    {
        var (old, now, isOfIds) = (suspect.Expected, suspect.Actual, suspect.Changes.Any(change => change.IsOfId));
        if (again?.Matches(now) == false)
        {
            var others = FieldChange.List(old.Value, again.Value).Select(one => one.Field);
            var fields = suspect.Changes.Select(one => one.Field).Intersect(others, StringComparer.Ordinal)
                .Order(StringComparer.Ordinal);
            return [$"{Clip(Show(old.Value))} {VariesIn} {string.Join(", ", fields)}"];
        }

        var changes = Compare(old.Value, now.Value, "").Distinct(StringComparer.Ordinal).Take(MaxFields + 1).ToList();
        return changes.Count is > 0 and <= MaxFields && !suspect.Opinion.IsRejected
            ? changes
            : [Contrast(old.Value, now.Value)];

        IEnumerable<string> Compare(JsonNode? one, JsonNode? other, string path) => (one, other) switch
        {
            _ when JsonNode.DeepEquals(one, other) => [],
            (JsonObject left, JsonObject right) => left.Concat(right).Select(member => member.Key)
                .SelectMany(key => $"{path}.{key}".TrimStart('.') switch
                {
                    var name when !left.ContainsKey(key) => [$"gains {name}"],
                    var name when !right.ContainsKey(key) => [$"loses {name}"],
                    var name => Compare(left[key], right[key], name),
                }),
            (JsonArray left, JsonArray right) when left.Count == right.Count =>
                left.Zip(right).SelectMany(pair => Compare(pair.First, pair.Second, path)),
            (JsonArray left, JsonArray right) =>
                [.. ListOnly(right, left, $"{path} gains"), .. ListOnly(left, right, $"{path} loses")],
            _ => [$"{path} {Contrast(one, other)}"],
        };

        IEnumerable<string> ListOnly(JsonArray own, JsonArray other, string verb) =>
            own.Select(Show).Except(other.Select(Show), StringComparer.Ordinal).Select(item => $"{verb} {Clip(item)}");

        string Contrast(JsonNode? one, JsonNode? other) => (Show(one), Show(other)) is var (before, after)
            && TwinDifference.FormatChange(before, after) is var text && text != $"{before} -> {after}"
                ? $"{text} #{ApprovalLine.Hash($"{before}\n{after}")[..6]}"
                : $"{Show(one)} -> {Show(other)}";

        string Show(JsonNode? value) =>
            isOfIds ? ReplyJson.Format(value) : ReplyFilter.EraseIds(ReplyJson.Format(value));
    }

    /// <summary>Shortens a text, and adds a digest, so that texts which differ only further on stay apart.</summary>
    private static string Clip(string text) =>
        text.Length <= MaxShown ? text : $"{text[..MaxShown]}… #{ApprovalLine.Hash(text)[..6]}";
}

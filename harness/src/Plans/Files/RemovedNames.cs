using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Harness.Plans.Files;

/// <summary>
/// Migrates the project files, plans, scenarios, lives and known-issues lists of earlier releases, which may name
/// something that the suite has removed. Such a name excuses nothing.
/// </summary>
internal static class RemovedNames
{
    /// <summary>The step of a life that became <c>restart</c>.</summary>
    public const string Step = "restart raised";

    private const string ProjectKey = "accept-rare";

    /// <summary>The group by which the line of a trigger limited a rule to one key.</summary>
    private const string KeyGroup = "<key>";

    private static readonly string[] AvoidanceFields = ["forwarding", "forwarded-commands"];

    /// <summary>The fields of explanations, triggers and tries.</summary>
    private static readonly string[] Parameters = ["through", "disturbed", "role", "does"];

    /// <summary>The values of the remaining fields.</summary>
    private static readonly Dictionary<string, string[]> Values = new(StringComparer.Ordinal)
    {
        ["kind"] =
        [
            "wrong-steps", "stale-reads", "lost-updates", "dropped-writes", "repeated-writes", "missed-writes",
            "skipped-entries", "orphaned-locks", "unchecked-reads", "destroyed-objects",
        ],
        ["proof"] = ["sidecar-behind-snapshot", "no-entry-after-snapshot", "snapshot-above-commit", "failed-write"],
        ["event"] = ["new-routes", "lag"],
        ["fact"] = ["idle-since-snapshot", "before-raft-cutover", "encrypted-storage-rotation"],
    };

    /// <summary>The workarounds, each with the promises for which a stored run that used it is no evidence.</summary>
    public static IReadOnlyDictionary<string, ImmutableArray<string>> Workarounds { get; } =
        new Dictionary<string, ImmutableArray<string>>(StringComparer.Ordinal)
        {
            ["raise-sidecar-index"] =
                ["survives-crash", "survives-power-loss", "sidecars-agree", "sidecar-private", "older-sidecar-refused"],
            ["forward-canaries"] = ["linearizable", "transactions-atomic"],
            ["transfer-when-stalled"] = ["snapshot-brings-keys"],
        };

    public static string MigrateSteps(string life) => life.Replace(Step, "restart", StringComparison.Ordinal);

    /// <summary>Rewrites the JSON of a file in place, and returns the removed names that it had.</summary>
    public static List<string> Migrate(JsonNode? root)
    {
        var found = new List<string>();
        if (root is JsonObject project && project.Remove(ProjectKey))
            found.Add(ProjectKey);
        foreach (var fields in ListObjects(root).ToList())
        {
            MigrateAvoidance(fields, found);
            if (fields.ContainsKey("id"))
                MigrateIssue(fields, found);
        }

        return [.. found.Distinct(StringComparer.Ordinal)];
    }

    private static void MigrateAvoidance(JsonObject fields, List<string> found)
    {
        var (removed, kept) = Split(fields["workarounds"], name => Workarounds.ContainsKey($"{name}"));
        found.AddRange(removed.Select(name => $"{name}"));
        if (removed.Count > 0)
            fields["workarounds"] = kept;
        foreach (var name in AvoidanceFields)
        {
            if (fields.Remove(name))
                found.Add(name);
        }
    }

    private static void MigrateIssue(JsonObject issue, List<string> found)
    {
        var hadQuarantine = issue.Remove("quarantine", out var area) && area is not null;
        if (hadQuarantine)
            found.Add("quarantine");
        if (NamesRemoved(issue["try"], found))
            issue.Remove("try");

        // Without a removed limit, a rule would excuse more than before, so all of it goes. An entry without rules
        // would match by symptom, so it gets one that matches no finding.
        var (removed, kept) = Split(issue["explains"], rule => NamesRemoved(rule, found));
        if (removed.Count > 0 || hadQuarantine)
        {
            issue["explains"] =
                kept.Count > 0 ? kept : new JsonArray(new JsonObject { ["kind"] = "findings", ["signature"] = "none" });
        }

        if (issue["lives"]?.ToJsonString() is { } lives && lives.Contains(Step, StringComparison.Ordinal))
        {
            found.Add(Step);
            issue["lives"] = JsonNode.Parse(MigrateSteps(lives));
        }
    }

    private static bool NamesRemoved(JsonNode? rule, List<string> found)
    {
        var before = found.Count;
        foreach (var fields in ListObjects(rule).ToList())
        {
            found.AddRange(Values.SelectMany(field => field.Value.Where(value => value == $"{fields[field.Key]}")));
            if ($"{fields["line"]}".Contains(KeyGroup, StringComparison.Ordinal))
                found.Add(KeyGroup);
            foreach (var name in Parameters)
            {
                if (fields.Remove(name, out var value) && $"{value}" is not ("" or "any" or "false"))
                    found.Add(name);
            }
        }

        return found.Count > before;
    }

    /// <summary>Splits a list, for which files may also give a single item.</summary>
    private static (List<JsonNode?> Removed, JsonArray Kept) Split(JsonNode? list, Func<JsonNode?, bool> isRemoved)
    {
        JsonNode?[] all = list switch { JsonArray items => [.. items], null => [], _ => [list] };
        var parts = all.ToLookup(isRemoved);
        return ([.. parts[true]], new JsonArray([.. parts[false].Select(item => item?.DeepClone())]));
    }

    private static IEnumerable<JsonObject> ListObjects(JsonNode? node) => node switch
    {
        JsonObject fields => fields.SelectMany(field => ListObjects(field.Value)).Prepend(fields),
        JsonArray items => items.SelectMany(ListObjects),
        _ => [],
    };
}

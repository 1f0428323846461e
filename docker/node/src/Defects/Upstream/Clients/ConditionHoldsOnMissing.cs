using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

internal sealed partial class ConditionHoldsOnMissing() : Defect("condition-holds-on-missing", "U-21")
{
    private const string Condition = "ConditionExpression";

    public override string Summary => "In a DynamoDB condition, a missing attribute is equal to every value.";

    public override Detector FoundBy => new("dynamodb-requests", "dynamodb-model");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new DynamoRewriting(executor, Rewrite) };

    private static void Rewrite(JsonObject request)
    {
        IEnumerable<JsonObject> writes = request["TransactItems"] is JsonArray items
            ? items.OfType<JsonObject>().SelectMany(item => item.Select(action => action.Value)).OfType<JsonObject>()
            : [request];
        foreach (JsonObject write in writes.Where(write => write[Condition] is JsonValue))
        {
            write[Condition] = Comparison().Replace($"{write[Condition]}", found => found.Groups["sign"].Value == "<>"
                ? $"(attribute_exists({found.Groups["name"]}) AND {found})"
                : $"(attribute_not_exists({found.Groups["name"]}) OR {found})");
        }
    }

    [GeneratedRegex(
        @"(?<![\w:#.])(?<name>#?\w+) *(?<sign>=|<=|>=|<>) *:\w+",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Comparison();
}

using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

internal sealed partial class ConditionHoldsOnMissing() : Defect("condition-holds-on-missing", "U-21")
{
    private static readonly string[] Conditions = ["ConditionExpression", "FilterExpression"];

    public override string Summary => "In a DynamoDB condition, a missing attribute is equal to every value.";

    public override Detector FoundBy => new("dynamodb-requests", "dynamodb-model");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { JsonServices = service => new RequestRewriting(service, Rewrite) };

    private static void Rewrite(JsonObject request)
    {
        foreach (string name in Conditions.Where(name => request[name] is JsonValue))
        {
            request[name] = Comparison().Replace($"{request[name]}", found => found.Groups["sign"].Value == "<>"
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

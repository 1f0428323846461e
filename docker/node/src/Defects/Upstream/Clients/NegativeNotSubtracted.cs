using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

internal sealed partial class NegativeNotSubtracted() : Defect("negative-not-subtracted", "U-34")
{
    public override string Summary => "A DynamoDB update that subtracts a negative number is rejected.";

    public override Detector FoundBy => new("bulk-operations", "dynamodb-tables");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        JsonServices = service => new RequestRewriting(service, Rewrite),
    };

    /// <summary>
    /// Replaces a negative subtrahend with NULL. The update then fails once its condition has been checked, as in the
    /// real elastickv.
    /// </summary>
    private static void Rewrite(JsonObject request)
    {
        string name = Subtraction().Match($"{request["UpdateExpression"]}").Value;
        if (request["ExpressionAttributeValues"] is JsonObject values
            && values[name] is JsonObject operand && $"{operand["N"]}".StartsWith('-'))
            values[name] = new JsonObject { ["NULL"] = true };
    }

    [GeneratedRegex(@"(?<=- *):\w+", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Subtraction();
}

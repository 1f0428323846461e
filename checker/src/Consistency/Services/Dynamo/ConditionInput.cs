using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>The item and context against which a DynamoDB expression is evaluated.</summary>
/// <param name="Item">The item; a missing one has no attributes.</param>
internal sealed record ConditionInput(JsonObject Item, StepContext Context);

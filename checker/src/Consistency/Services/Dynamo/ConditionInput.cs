using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>What an expression is evaluated on.</summary>
/// <param name="Item">The item; a missing one has no attributes.</param>
/// <param name="Context">The run of the step.</param>
internal sealed record ConditionInput(JsonObject Item, StepContext Context);

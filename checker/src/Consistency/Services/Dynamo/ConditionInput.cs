using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>The item that a condition is evaluated on; a missing item has no attributes.</summary>
internal sealed class ConditionInput(JsonObject item)
{
    public JsonObject Item => item;

    /// <summary>Whether a comparator was applied to an attribute that the item lacks.</summary>
    public bool ComparedMissing { get; set; }
}

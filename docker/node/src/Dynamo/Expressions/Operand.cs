using System.Text.Json.Nodes;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>An operand of a condition expression.</summary>
/// <param name="Path">The document path, if the operand is a plain path.</param>
/// <param name="Of">Evaluates the operand on an item; null if absent.</param>
internal sealed record Operand(DocumentPath? Path, Func<JsonObject, JsonObject?> Of);

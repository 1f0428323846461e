using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Expressions;
using Elastickv.Node.Dynamo.Tables;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Operations;

/// <summary>Validates a Query's key condition: one hash key and an optional range key test.</summary>
internal static class KeyCondition
{
    private static readonly string[] Ranges = ["=", "<", "<=", ">", ">=", "BETWEEN", "begins_with"];

    /// <summary>Validates a key condition and returns its hash key value.</summary>
    /// <exception cref="DynamoException">The condition does not match the key schema.</exception>
    public static JsonObject Hash(Condition condition, TableDefinition table, TableIndex index)
    {
        Condition.Test[] tests = condition switch
        {
            Condition.Test one => [one],
            Condition.And { Left: Condition.Test left, Right: Condition.Test right } => [left, right],
            _ => throw DynamoException.Validation("Invalid operator used in KeyConditionExpression"),
        };
        Condition.Test hash = tests.FirstOrDefault(test => IsOn(test, index.HashKey) && test.Name == "=")
            ?? throw DynamoException.Validation($"Query condition missed key schema element: {index.HashKey}");
        if (tests.Any(test => test != hash && !(IsOn(test, index.RangeKey) && Ranges.Contains(test.Name))))
            throw DynamoException.Validation("Query key condition not supported");
        JsonObject value = hash.Right[0].Of([]) ?? throw DynamoException.Validation("Query key condition not supported");
        return table.KeyValue(new JsonObject { [index.HashKey] = AttributeValue.Copy(value) }, index.HashKey);
    }

    private static bool IsOn(Condition.Test test, string? key) => test.Left.Path is { Steps.Length: 1 } path && path.Attribute == key;
}

using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>A parsed DynamoDB condition expression. A missing item is evaluated as empty.</summary>
internal abstract record Condition
{
    public abstract bool Holds(JsonObject item);

    internal sealed record And(Condition Left, Condition Right) : Condition
    {
        public override bool Holds(JsonObject item) => Left.Holds(item) && Right.Holds(item);
    }

    internal sealed record Or(Condition Left, Condition Right) : Condition
    {
        public override bool Holds(JsonObject item) => Left.Holds(item) || Right.Holds(item);
    }

    internal sealed record Not(Condition Inner) : Condition
    {
        public override bool Holds(JsonObject item) => !Inner.Holds(item);
    }

    /// <summary>A leaf condition: a comparison, BETWEEN, IN or a function call.</summary>
    internal sealed record Test(string Name, Operand Left, ImmutableArray<Operand> Right) : Condition
    {
        public override bool Holds(JsonObject item)
        {
            JsonObject? left = Left.Of(item);
            JsonObject?[] right = [.. Right.Select(operand => operand.Of(item))];
            return Name switch
            {
                "attribute_exists" => left is not null,
                "attribute_not_exists" => left is null,
                "<>" => !AreEqual(left, right[0]),
                "IN" => right.Any(one => AreEqual(left, one)),
                _ => left is not null && right.All(one => one is not null) && Holds(left, right!),
            };
        }

        private bool Holds(JsonObject left, JsonObject[] right) => Name switch
        {
            "=" => AreEqual(left, right[0]),
            "<" => AttributeValue.Compare(left, right[0]) < 0,
            "<=" => AttributeValue.Compare(left, right[0]) <= 0,
            ">" => AttributeValue.Compare(left, right[0]) > 0,
            ">=" => AttributeValue.Compare(left, right[0]) >= 0,
            "BETWEEN" => AttributeValue.Compare(left, right[0]) >= 0 && AttributeValue.Compare(left, right[1]) <= 0,
            "attribute_type" => AreEqual(right[0], AttributeValue.Of("S", AttributeValue.TypeOf(left))),
            "begins_with" => Contents.BeginsWith(left, right[0]),
            "contains" => Contents.Contains(left, right[0]),
            _ => throw new InvalidOperationException($"no test is named {Name}"),
        };

        private static bool AreEqual(JsonObject? left, JsonObject? right) => left is not null && right is not null && JsonNode.DeepEquals(left, right);
    }
}

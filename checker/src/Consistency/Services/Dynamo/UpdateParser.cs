using System.Text.Json.Nodes;
using Operand = System.Func<System.Text.Json.Nodes.JsonObject, System.Text.Json.Nodes.JsonObject?>;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>
/// Turns an update expression into the new value of each attribute, as a function of the old item. A function returns
/// null to remove its attribute, and throws <see cref="InvalidDataException"/> if DynamoDB refuses the update.
/// </summary>
internal sealed class UpdateParser(ExpressionScanner words)
{
    public static Dictionary<string, Operand> Parse(string text, JsonObject request)
    {
        var words = new ExpressionScanner(text, request);
        var parser = new UpdateParser(words);
        var actions = new Dictionary<string, Operand>(StringComparer.Ordinal);
        while (!words.IsAtEnd)
        {
            var clause = words.AcceptAny("SET", "REMOVE", "ADD", "DELETE") ?? throw new NotSupportedException();
            do
            {
                var name = words.Attribute();
                actions.Add(name, parser.Action(clause, name));
            }
            while (words.Accept(","));
        }

        return actions;
    }

    private static InvalidDataException Invalid() => new("an operand is missing or has the wrong type");

    private static decimal NumberIn(JsonObject? value) => DynamoValues.ParseNumber(value?["N"] ?? throw Invalid());

    private static IEnumerable<JsonNode> ElementsIn(JsonObject? value) =>
        (value?["L"] ?? throw Invalid()).Elements().Select(element => element!.DeepClone());

    private static JsonObject? Combine(string clause, JsonObject? old, JsonObject operand)
    {
        var type = DynamoValues.TypeOf(operand);
        if (old is not null && DynamoValues.TypeOf(old) != type)
            throw Invalid();
        if (clause == "ADD" && type == "N")
            return DynamoValues.Number((old is null ? 0 : NumberIn(old)) + NumberIn(operand));
        var (before, given) = (DynamoValues.MembersOf(old) ?? [], DynamoValues.MembersOf(operand) ?? throw Invalid());
        var members = (clause == "ADD" ? before.Union(given) : before.Except(given)).ToList();
        return members.Count == 0 ? null : DynamoValues.Set(type, members);
    }

    private Operand Action(string clause, string name)
    {
        if (clause == "REMOVE")
            return _ => null;
        if (clause != "SET")
        {
            var operand = words.Operand();
            return item => Combine(clause, (JsonObject?)item[name], operand(item) ?? throw Invalid());
        }

        words.Expect("=");
        var first = Value();
        if (words.AcceptAny("+", "-") is not { } sign)
            return item => first(item) ?? throw Invalid();
        var second = Value();
        return item => DynamoValues.Number(NumberIn(first(item)) + ((sign == "+" ? 1 : -1) * NumberIn(second(item))));
    }

    private Operand Value()
    {
        if (words.AcceptAny("if_not_exists", "list_append") is not { } function)
            return words.Operand();
        words.Expect("(");
        var first = Value();
        words.Expect(",");
        var second = Value();
        words.Expect(")");
        return function == "if_not_exists"
            ? item => first(item) ?? second(item)
            : item => DynamoValues.Of("L", new JsonArray([.. ElementsIn(first(item)), .. ElementsIn(second(item))]));
    }
}

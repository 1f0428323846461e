using System.Numerics;
using System.Text.Json.Nodes;
using Operand = System.Func<System.Text.Json.Nodes.JsonObject, System.Text.Json.Nodes.JsonObject?>;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>
/// Turns an update expression into the new value of each attribute, as a function of the old item. A function returns
/// null to remove its attribute, and throws <see cref="InvalidDataException"/> if DynamoDB refuses the update.
/// </summary>
internal sealed class UpdateParser(ExpressionScanner words)
{
    public static Dictionary<string, Func<ConditionInput, JsonObject?>> Parse(string text, JsonObject request)
    {
        var words = new ExpressionScanner(text, request);
        var parser = new UpdateParser(words);
        var actions = new Dictionary<string, Func<ConditionInput, JsonObject?>>(StringComparer.Ordinal);
        while (!words.IsAtEnd)
        {
            var clause = words.AcceptAny("SET", "REMOVE", "ADD", "DELETE") ?? throw words.Unexpected();
            do
            {
                var name = words.Attribute();
                if (!actions.TryAdd(name, parser.Action(clause, name)))
                    throw new NotInModelException("two updates of one attribute");
            }
            while (words.Accept(","));
        }

        return actions;
    }

    private static InvalidDataException Invalid() => new("an operand is missing or has the wrong type");

    private static BigInteger NumberIn(JsonObject? value) =>
        DynamoNumber.Parse((value?["N"] ?? throw Invalid()).Text()).Units;

    private static JsonObject Number(BigInteger units) => DynamoValues.Of("N", new DynamoNumber(units).Format());

    private static IEnumerable<JsonNode> ElementsIn(JsonObject? value) =>
        (value?["L"] ?? throw Invalid()).Elements().Select(element => element!.DeepClone());

    private static JsonObject? Combine(string clause, JsonObject? old, JsonObject operand)
    {
        var type = DynamoValues.TypeOf(operand);
        if (old is not null && DynamoValues.TypeOf(old) != type)
            throw Invalid();
        if (clause == "ADD" && type == "N")
            return Number((old is null ? 0 : NumberIn(old)) + NumberIn(operand));
        var (before, given) = (DynamoValues.MembersOf(old) ?? [], DynamoValues.MembersOf(operand) ?? throw Invalid());
        var members = (clause == "ADD" ? before.Union(given) : before.Except(given)).ToList();
        return members.Count == 0 ? null : DynamoValues.Set(type, members);
    }

    private Func<ConditionInput, JsonObject?> Action(string clause, string name)
    {
        if (clause == "REMOVE")
            return _ => null;
        if (clause != "SET")
        {
            var operand = words.Operand();
            return input => Combine(clause, (JsonObject?)input.Item[name], operand(input.Item) ?? throw Invalid());
        }

        words.Expect("=");
        var first = Value();
        if (words.AcceptAny("+", "-") is not { } sign)
            return input => first(input.Item) ?? throw Invalid();
        var second = Value();
        return input =>
        {
            var (one, other) = (NumberIn(first(input.Item)), NumberIn(second(input.Item)));
            return sign == "-" && other < 0 && input.Context.IsEnabled(DynamoDeviations.NegativeNotSubtracted)
                ? throw Invalid()
                : Number(sign == "+" ? one + other : one - other);
        };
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

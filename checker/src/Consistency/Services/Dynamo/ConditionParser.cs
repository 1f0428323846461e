using System.Text.Json.Nodes;
using Condition = System.Predicate<Elastickv.Jepsen.Checker.Consistency.Services.Dynamo.ConditionInput>;
using Operand = System.Func<System.Text.Json.Nodes.JsonObject, System.Text.Json.Nodes.JsonObject?>;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>Turns a condition expression into a predicate.</summary>
internal sealed class ConditionParser(ExpressionScanner words)
{
    public static Condition Parse(string text, JsonObject request)
    {
        var words = new ExpressionScanner(text, request);
        var condition = new ConditionParser(words).Disjunction();
        return words.IsAtEnd ? condition : throw words.Unexpected();
    }

    private static bool Compares(string comparator, JsonObject? left, JsonObject? right) => comparator switch
    {
        "=" => DynamoValues.AreEqual(left, right),
        "<>" => !DynamoValues.AreEqual(left, right),
        "<" => DynamoValues.Compare(left, right) < 0,
        "<=" => DynamoValues.Compare(left, right) <= 0,
        ">" => DynamoValues.Compare(left, right) > 0,
        _ => DynamoValues.Compare(left, right) >= 0,
    };

    private static bool Holds(string function, JsonObject value, JsonObject argument)
    {
        var (bytes, part) = (DynamoValues.BytesOf(value), DynamoValues.BytesOf(argument));
        var (type, argumentType) = (DynamoValues.TypeOf(value), DynamoValues.TypeOf(argument));
        return function switch
        {
            "attribute_type" => type == (string?)argument["S"],
            "begins_with" => bytes is not null && type == argumentType && bytes.AsSpan().StartsWith(part),
            _ when bytes is not null => type == argumentType && bytes.AsSpan().IndexOf(part) >= 0,
            _ when type == "L" => value[type].Elements().Any(element => JsonNode.DeepEquals(element, argument)),
            _ => type == $"{argumentType}S"
                && DynamoValues.MembersOf(value)!.Contains(argument[argumentType].Text(), StringComparer.Ordinal),
        };
    }

    private static JsonObject? SizeOf(JsonObject? value) =>
        (DynamoValues.BytesOf(value)?.Length ?? value?.GetAt(0).Value switch
        {
            JsonArray elements => elements.Count,
            JsonObject members => members.Count,
            _ => (int?)null,
        }) is { } size ? DynamoValues.Number(size) : null;

    private Condition Disjunction()
    {
        var parts = Separated("OR", Conjunction);
        return input => parts.Exists(part => part(input));
    }

    private Condition Conjunction()
    {
        var parts = Separated("AND", Term);
        return input => parts.TrueForAll(part => part(input));
    }

    private List<T> Separated<T>(string separator, Func<T> parse)
    {
        List<T> parts = [parse()];
        while (words.Accept(separator))
            parts.Add(parse());
        return parts;
    }

    private T InParentheses<T>(Func<T> parse, bool isOpen = false)
    {
        if (!isOpen)
            words.Expect("(");
        var inner = parse();
        words.Expect(")");
        return inner;
    }

    private Condition Term()
    {
        if (words.Accept("NOT"))
        {
            var negated = Term();
            return input => !negated(input);
        }

        if (words.Accept("("))
            return InParentheses(Disjunction, isOpen: true);
        if (words.AcceptAny("attribute_exists", "attribute_not_exists") is { } test)
        {
            var name = InParentheses(words.Attribute);
            return input => input.Item.ContainsKey(name) == (test == "attribute_exists");
        }

        if (words.AcceptAny("attribute_type", "begins_with", "contains") is not { } function)
            return Comparison(Value());
        return InParentheses(() => Separated(",", words.Operand)) is [var path, var operand]
            ? input =>
                path(input.Item) is { } value && operand(input.Item) is { } argument && Holds(function, value, argument)
            : throw words.Unexpected();
    }

    private Condition Comparison(Operand left)
    {
        if (words.Accept("IN"))
        {
            var choices = InParentheses(() => Separated(",", Value));
            return input => choices.Exists(choice => DynamoValues.AreEqual(left(input.Item), choice(input.Item)));
        }

        if (words.Accept("BETWEEN"))
        {
            var low = Value();
            words.Expect("AND");
            var high = Value();
            if (Compares(">", low([]), high([])))
                throw new InvalidDataException("the bounds of BETWEEN are reversed");
            return input =>
                Compares(">=", left(input.Item), low(input.Item)) && Compares("<=", left(input.Item), high(input.Item));
        }

        var comparator = words.AcceptAny("=", "<>", "<", "<=", ">", ">=") ?? throw words.Unexpected();
        var right = Value();
        if (comparator is not ("=" or "<>") && right([]) is { } bound && DynamoValues.Compare(bound, bound) is null)
            throw new NotInModelException($"{comparator} on the type {DynamoValues.TypeOf(bound)}");
        return input =>
        {
            var (one, other) = (left(input.Item), right(input.Item));
            return (one is null || other is null) && input.Context.IsEnabled(DynamoDeviations.MissingEqualsAll)
                ? comparator is "=" or "<=" or ">="
                : Compares(comparator, one, other);
        };
    }

    private Operand Value()
    {
        if (!words.Accept("size"))
            return words.Operand();
        var measured = InParentheses(words.Operand);
        return item => SizeOf(measured(item));
    }
}

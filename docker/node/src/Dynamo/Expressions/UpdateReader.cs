using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>
/// Parses update expressions: SET with <c>+</c>, <c>-</c>, <c>if_not_exists</c> and <c>list_append</c>, REMOVE, ADD and
/// DELETE.
/// </summary>
internal sealed class UpdateReader(Tokens tokens)
{
    private const int MaxDepth = 30;

    private int _depth;

    /// <exception cref="DynamoException">The expression is malformed.</exception>
    public static Update Read(string text, Placeholders placeholders)
    {
        var tokens = new Tokens(text, placeholders);
        Update update = new UpdateReader(tokens).Clauses();
        DocumentPath[] paths = [.. update.Paths];
        if (paths.Where((path, i) => paths[..i].Any(path.Overlaps)).Any())
            throw DynamoException.Validation("Invalid UpdateExpression: Two document paths overlap with each other; must remove or rewrite one of these paths");
        return update;
    }

    private Update Clauses()
    {
        var sets = ImmutableArray.CreateBuilder<KeyValuePair<DocumentPath, Func<JsonObject, JsonObject?>>>();
        var removes = ImmutableArray.CreateBuilder<DocumentPath>();
        List<string> unused = ["SET", "REMOVE", "ADD", "DELETE"];
        while (!tokens.IsAtEnd)
        {
            string clause = unused.Find(tokens.TryTake) ?? throw tokens.Unexpected();
            unused.Remove(clause);
            do
            {
                if (clause == "REMOVE")
                    removes.Add(tokens.Path());
                else
                    sets.Add(clause == "SET" ? Set() : Merge(clause));
            }
            while (tokens.TryTake(","));
        }

        return new Update(sets.DrainToImmutable(), removes.DrainToImmutable());
    }

    /// <summary>Parses an ADD or DELETE action. A set that becomes empty is removed.</summary>
    private KeyValuePair<DocumentPath, Func<JsonObject, JsonObject?>> Merge(string clause)
    {
        DocumentPath path = tokens.Path();
        JsonObject operand = tokens.Value() ?? throw tokens.Unexpected();
        string type = AttributeValue.TypeOf(operand);
        if (type is not ("SS" or "NS" or "BS") && (type, clause) != ("N", "ADD"))
            throw WrongType(clause, operand);
        return new(path, item =>
        {
            if (path.Find(item) is not { } old)
                return clause == "ADD" ? operand : null;
            if (AttributeValue.TypeOf(old) != type)
                throw WrongType(clause, old);
            if (type == "N")
                return AttributeValue.Of(type, (Numeric(old) + Numeric(operand)).ToString());
            var members = new SortedSet<string>(Members(old), StringComparer.Ordinal);
            if (clause == "ADD")
                members.UnionWith(Members(operand));
            else
                members.ExceptWith(Members(operand));
            return members.Count == 0
                ? null
                : AttributeValue.Of(type, new JsonArray([.. members.Select(member => JsonValue.Create(member))]));
        });

        static IEnumerable<string> Members(JsonObject set) =>
            AttributeValue.ContentOf(set).AsArray().GetValues<string>();
    }

    private KeyValuePair<DocumentPath, Func<JsonObject, JsonObject?>> Set()
    {
        DocumentPath path = tokens.Path();
        tokens.Take("=");
        Func<JsonObject, JsonObject> value = Operand();
        if (tokens.TryTake("+"))
            value = Calculate(value, Operand(), (one, other) => one + other);
        else if (tokens.TryTake("-"))
            value = Calculate(value, Operand(), (one, other) => one - other);
        return new(path, value);
    }

    private Func<JsonObject, JsonObject> Operand()
    {
        if (++_depth > MaxDepth)
            throw tokens.Unexpected();
        Func<JsonObject, JsonObject> operand = tokens.IsAtFunction("if_not_exists") ? IfNotExists() : tokens.IsAtFunction("list_append") ? ListAppend() : Plain();
        _depth--;
        return operand;
    }

    private Func<JsonObject, JsonObject> Plain()
    {
        if (tokens.Value() is { } value)
            return _ => value;
        DocumentPath path = tokens.Path();
        return item => path.Find(item) ?? throw DynamoException.Validation("The provided expression refers to an attribute that does not exist in the item");
    }

    private Func<JsonObject, JsonObject> IfNotExists()
    {
        tokens.Take();
        tokens.Take("(");
        DocumentPath path = tokens.Path();
        tokens.Take(",");
        Func<JsonObject, JsonObject> otherwise = Operand();
        tokens.Take(")");
        return item => path.Find(item) ?? otherwise(item);
    }

    private Func<JsonObject, JsonObject> ListAppend()
    {
        tokens.Take();
        tokens.Take("(");
        Func<JsonObject, JsonObject> first = Operand();
        tokens.Take(",");
        Func<JsonObject, JsonObject> second = Operand();
        tokens.Take(")");
        return item => AttributeValue.Of("L", new JsonArray([.. Items(first(item)), .. Items(second(item))]));
    }

    private static IEnumerable<JsonNode> Items(JsonObject value) =>
        AttributeValue.TypeOf(value) == "L" ? ((JsonArray)AttributeValue.ContentOf(value)).Select(item => item!.DeepClone()) : throw WrongType("list_append", value);

    private static Func<JsonObject, JsonObject> Calculate(Func<JsonObject, JsonObject> one, Func<JsonObject, JsonObject> other, Func<Number, Number, Number> calculate) =>
        item => AttributeValue.Of("N", calculate(Numeric(one(item)), Numeric(other(item))).ToString());

    private static Number Numeric(JsonObject value) => AttributeValue.TypeOf(value) == "N" ? AttributeValue.NumberOf(value) : throw WrongType("+ or -", value);

    private static DynamoException WrongType(string function, JsonObject value) =>
        DynamoException.Validation($"An operand in the update expression has an incorrect data type: operator or function: {function}, operand type: {AttributeValue.TypeOf(value)}");
}

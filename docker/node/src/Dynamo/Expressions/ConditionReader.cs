using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>Parses condition expressions. OR has the lowest precedence, then AND, then NOT.</summary>
internal sealed class ConditionReader(Tokens tokens)
{
    /// <summary>The nesting limit, which prevents stack overflow.</summary>
    private const int MaxDepth = 100;

    private static readonly string[] Comparators = ["=", "<>", "<=", ">=", "<", ">"];
    private static readonly string[] Functions = ["attribute_exists", "attribute_not_exists", "attribute_type", "begins_with", "contains"];

    private int _depth;

    /// <exception cref="Values.DynamoException">The expression is malformed.</exception>
    public static Condition Read(string text, Placeholders placeholders)
    {
        var tokens = new Tokens(text, placeholders);
        Condition condition = new ConditionReader(tokens).Or();
        tokens.End();
        return condition;
    }

    private Condition Or()
    {
        if (++_depth > MaxDepth)
            throw tokens.Unexpected();
        Condition condition = And();
        while (tokens.TryTake("OR"))
            condition = new Condition.Or(condition, And());
        _depth--;
        return condition;
    }

    private Condition And()
    {
        Condition condition = Not();
        while (tokens.TryTake("AND"))
            condition = new Condition.And(condition, Not());
        return condition;
    }

    private Condition Not()
    {
        bool isNegated = false;
        while (tokens.TryTake("NOT"))
            isNegated = !isNegated;
        Condition condition = One();
        return isNegated ? new Condition.Not(condition) : condition;
    }

    private Condition One()
    {
        if (tokens.TryTake("("))
        {
            Condition inner = Or();
            tokens.Take(")");
            return inner;
        }

        return Functions.FirstOrDefault(tokens.IsAtFunction) is { } function ? Function(function) : Comparison();
    }

    private Condition.Test Function(string name)
    {
        tokens.Take(name);
        tokens.Take("(");
        DocumentPath path = tokens.Path();
        ImmutableArray<Operand> right = [];
        if (!name.EndsWith("exists", StringComparison.Ordinal))
        {
            tokens.Take(",");
            right = [Operand()];
        }

        tokens.Take(")");
        return new Condition.Test(name, new Operand(path, path.Find), right);
    }

    private Condition.Test Comparison()
    {
        Operand left = Operand();
        if (Comparators.FirstOrDefault(tokens.TryTake) is { } comparator)
            return new Condition.Test(comparator, left, [Operand()]);
        if (tokens.TryTake("BETWEEN"))
        {
            Operand from = Operand();
            tokens.Take("AND");
            return new Condition.Test("BETWEEN", left, [from, Operand()]);
        }

        tokens.Take("IN");
        tokens.Take("(");
        var choice = ImmutableArray.CreateBuilder<Operand>();
        do
            choice.Add(Operand());
        while (tokens.TryTake(","));
        tokens.Take(")");
        return new Condition.Test("IN", left, choice.DrainToImmutable());
    }

    private Operand Operand()
    {
        if (tokens.Value() is { } value)
            return new Operand(null, _ => value);
        bool isSize = tokens.IsAtFunction("size");
        if (isSize)
        {
            tokens.Take();
            tokens.Take("(");
        }

        DocumentPath path = tokens.Path();
        if (!isSize)
            return new Operand(path, path.Find);
        tokens.Take(")");
        return new Operand(null, (JsonObject item) => Contents.Size(path.Find(item)));
    }
}

using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>The token stream of a DynamoDB expression.</summary>
internal sealed partial class Tokens
{
    private const int MaxText = 4096;
    private const int MaxSteps = 32;

    private readonly string _text;
    private readonly Placeholders _placeholders;
    private readonly ImmutableArray<string> _words;
    private int _next;

    public Tokens(string text, Placeholders placeholders)
    {
        if (text.Length is 0 or > MaxText)
            throw DynamoException.Validation($"Invalid expression: it has {text.Length} characters");
        (_text, _placeholders) = (text, placeholders);
        _words = [.. Word().Matches(text).Select(match => match.Value)];
        if (Word().Replace(text, "").Any(rest => !char.IsWhiteSpace(rest)))
            throw Unexpected();
    }

    private string Current => _next < _words.Length ? _words[_next] : "";

    public bool IsAtEnd => _next == _words.Length;

    /// <summary>Whether the next token is an attribute name or <c>#name</c> placeholder.</summary>
    public bool IsAtName => Current.Length > 0 && (Current[0] is '#' or '_' || char.IsAsciiLetter(Current[0]));

    public bool IsAtFunction(string name) => Current == name && _next + 1 < _words.Length && _words[_next + 1] == "(";

    /// <summary>Consumes the next token if it matches, ignoring case.</summary>
    public bool TryTake(string word)
    {
        bool isNext = Current.Equals(word, StringComparison.OrdinalIgnoreCase);
        _next += isNext ? 1 : 0;
        return isNext;
    }

    public void Take(string word)
    {
        if (!TryTake(word))
            throw Unexpected();
    }

    public string Take() => IsAtEnd ? throw Unexpected() : _words[_next++];

    public DocumentPath Path()
    {
        var steps = ImmutableArray.CreateBuilder<object>();
        steps.Add(Name());
        while (true)
        {
            if (steps.Count > MaxSteps)
                throw DynamoException.Validation("Invalid expression: the document path has too many nesting elements");
            if (TryTake("."))
                steps.Add(Name());
            else if (TryTake("["))
                steps.Add(ListIndex());
            else
                return new DocumentPath(steps.DrainToImmutable());
        }
    }

    public ImmutableArray<DocumentPath> Paths()
    {
        var paths = ImmutableArray.CreateBuilder<DocumentPath>();
        do
            paths.Add(Path());
        while (TryTake(","));
        return paths.DrainToImmutable();
    }

    /// <summary>Consumes a <c>:value</c> placeholder and returns its value; null for any other token.</summary>
    public System.Text.Json.Nodes.JsonObject? Value() => Current.StartsWith(':') ? _placeholders.Value(Take()) : null;

    public void End()
    {
        if (!IsAtEnd)
            throw Unexpected();
    }

    public DynamoException Unexpected() =>
        DynamoException.Validation($"Invalid expression: Syntax error; token: {(_next < _words.Length && !_words.IsDefault ? _words[_next] : "<EOF>")}, near: \"{_text}\"");

    private string Name()
    {
        if (!IsAtName)
            throw Unexpected();
        string word = Take();
        return word[0] == '#' ? _placeholders.Name(word) : word;
    }

    private int ListIndex()
    {
        if (!int.TryParse(Take(), NumberStyles.None, CultureInfo.InvariantCulture, out int place))
            throw Unexpected();
        Take("]");
        return place;
    }

    [GeneratedRegex("[#:]?[A-Za-z_][A-Za-z0-9_]*|[#:][A-Za-z0-9_]+|[0-9]+|<>|<=|>=|[=<>(),.+\\[\\]-]", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Word();
}

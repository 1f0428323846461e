using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>Tokenizes a DynamoDB expression. Paths are limited to top-level attribute names.</summary>
/// <param name="request">The request that defines its placeholders.</param>
internal sealed partial class ExpressionScanner(string text, JsonObject request)
{
    /// <summary>The most tokens in an expression, which bounds the parsers' recursion.</summary>
    private const int MaxWords = 500;

    private readonly Queue<string> _words = Word().Matches(text) is { Count: <= MaxWords } words
        ? new Queue<string>(words.Select(word => word.Value))
        : throw new NotInModelException("so long an expression");

    public bool IsAtEnd => _words.Count == 0;

    public static IEnumerable<string> WordsOf(JsonObject request) => request
        .Where(member => member.Key.EndsWith("Expression", StringComparison.Ordinal))
        .SelectMany(member => Word().Matches(member.Value.Text()))
        .Select(word => word.Value);

    /// <summary>Checks whether a token is a bare attribute name that could be a DynamoDB reserved word.</summary>
    public static bool MayBeReserved(string word) => word.Length > 1
        && word.All(char.IsAsciiLetter)
        && word.ToUpperInvariant() is not ("PK" or "SK" or "SET" or "REMOVE" or "ADD" or "DELETE" or "AND" or "OR"
            or "NOT" or "IN" or "BETWEEN" or "SIZE" or "CONTAINS");

    /// <exception cref="InvalidDataException">A placeholder is not both defined and used.</exception>
    public static void CheckPlaceholders(JsonObject request)
    {
        var maps = new[] { request["ExpressionAttributeNames"], request["ExpressionAttributeValues"] }
            .OfType<JsonObject>()
            .ToList();
        var used = WordsOf(request).Where(word => word[0] is '#' or ':').ToHashSet(StringComparer.Ordinal);
        if (maps.Exists(map => map.Count == 0) || !used.SetEquals(maps.SelectMany(map => map, (_, one) => one.Key)))
            throw new InvalidDataException("a placeholder is undefined or unused");
    }

    public NotInModelException Unexpected() =>
        new(IsAtEnd ? "such an expression" : $"'{_words.Peek()}' in an expression");

    public bool Accept(string word)
    {
        var isNext = !IsAtEnd && _words.Peek().Equals(word, StringComparison.OrdinalIgnoreCase);
        return isNext && _words.TryDequeue(out _);
    }

    public string? AcceptAny(params string[] words) => Array.Find(words, Accept);

    public void Expect(string word)
    {
        if (!Accept(word))
            throw Unexpected();
    }

    public string Attribute() => _words.Dequeue() switch
    {
        ['#', ..] alias => request["ExpressionAttributeNames"]?[alias].Text() ?? throw new FormatException("no names"),
        var name when char.IsAsciiLetter(name[0]) => name,
        _ => throw Unexpected(),
    };

    /// <summary>
    /// Parses a value placeholder or attribute name into a function of the item, which returns null for a missing
    /// attribute.
    /// </summary>
    public Func<JsonObject, JsonObject?> Operand()
    {
        if (_words.Peek().StartsWith(':'))
        {
            var value = DynamoValues.Canonical(request["ExpressionAttributeValues"]?[_words.Dequeue()]);
            return _ => value;
        }

        var name = Attribute();
        return item => (JsonObject?)item[name];
    }

    [GeneratedRegex(@"[#:]?\w+|<>|<=|>=|\S", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Word();
}

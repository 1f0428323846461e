using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>The key condition, order, filter and projection of a Query or Scan.</summary>
internal sealed class ItemSelection : IComparer<JsonObject>
{
    private readonly DynamoIndex _index;
    private readonly Predicate<ConditionInput>? _range;
    private readonly Predicate<ConditionInput>? _filter;
    private readonly List<string>? _stored;
    private readonly List<string>? _returned;
    private readonly int _direction;

    public ItemSelection(JsonObject request, DynamoTable table)
    {
        ExpressionScanner.CheckPlaceholders(request);
        IsIndexed = request["IndexName"] is not null;
        _index = IsIndexed ? table.FindIndex(request["IndexName"].Text()) : new DynamoIndex(table.Keys);
        Keys = [.. _index.Keys.Union(table.Keys, StringComparer.Ordinal)];
        Scope = table.Prefix;
        if (request["KeyConditionExpression"] is { } range)
        {
            var partition = ReadPartition(range.Text(), request, table);
            Scope = IsIndexed ? Scope : table.Partition(partition);
            _range = ConditionParser.Parse(range.Text(), request);
        }

        _filter = request["FilterExpression"] is { } filter ? ConditionParser.Parse(filter.Text(), request) : null;
        _direction = (bool?)request["ScanIndexForward"] == false ? -1 : 1;
        _stored = _index.Projected is null ? null : [.. Keys, .. _index.Projected];
        _returned = ReadProjection(request);
        var wantsMore = _stored is not null
            && ((string?)request["Select"] == "ALL_ATTRIBUTES" || _returned?.TrueForAll(_stored.Contains) == false);
        if (wantsMore || (IsIndexed && (bool?)request["ConsistentRead"] == true))
            throw new InvalidDataException("the index cannot give that");
    }

    /// <summary>The name prefix of the rows that the request reads.</summary>
    public string Scope { get; }

    public bool IsIndexed { get; }

    /// <summary>
    /// The attributes by which items are ordered: the keys of the index, and then those of the table.
    /// </summary>
    public List<string> Keys { get; }

    public bool ReturnsKeys => _returned is null;

    public bool Reaches(JsonObject item, StepContext context) =>
        (!IsIndexed || _index.Keys.All(item.ContainsKey)) && _range?.Invoke(new ConditionInput(item, context)) != false;

    /// <summary>Applies the filter and projection to an item. Returns null if the filter rejects it.</summary>
    public JsonObject? Project(JsonObject item, StepContext context)
    {
        var stored = _stored is null ? item : DynamoRows.Select(item, _stored)!;
        if (_filter?.Invoke(new ConditionInput(stored, context)) == false)
            return null;
        return _returned is null ? stored : DynamoRows.Select(stored, _returned) ?? [];
    }

    public int Compare(JsonObject? x, JsonObject? y) => Compare(x!, y!, Keys);

    /// <summary>Whether DynamoDB promises that one item of a Query comes before another.</summary>
    public bool MustPrecede(JsonObject one, JsonObject other) =>
        _range is not null && Compare(one, other, _index.Keys) < 0;

    private static List<string>? ReadProjection(JsonObject request)
    {
        if (request["ProjectionExpression"] is not { } text)
            return null;
        var words = new ExpressionScanner(text.Text(), request);
        List<string> names = [words.Attribute()];
        while (words.Accept(","))
            names.Add(words.Attribute());
        return words.IsAtEnd ? names : throw words.Unexpected();
    }

    private int Compare(JsonObject one, JsonObject other, IEnumerable<string> keys) => _direction * keys
        .Select(key => (One: (JsonObject?)one[key], Other: (JsonObject?)other[key]))
        .Select(pair => DynamoValues.Compare(pair.One, pair.Other)
            ?? string.CompareOrdinal(pair.One?.ToJsonString(), pair.Other?.ToJsonString()))
        .FirstOrDefault(order => order != 0);

    /// <summary>
    /// Returns the partition key value of a key condition, which must be an equality followed by at most one sort key
    /// test.
    /// </summary>
    private JsonObject? ReadPartition(string text, JsonObject request, DynamoTable table)
    {
        var words = new ExpressionScanner(text, request);
        var name = words.Attribute();
        words.Expect("=");
        if (table.IsDeclared && !_index.Keys.Contains(name))
            throw new InvalidDataException("the condition names no key");
        if (name != _index.Keys[0])
            throw new NotInModelException("such a KeyConditionExpression");
        var partition = words.Operand()([]);
        if (words.Accept("AND"))
        {
            var isPrefix = words.Accept("begins_with") && words.Accept("(");
            if (!_index.Keys[1..].Contains(words.Attribute()))
                throw new NotInModelException("such a KeyConditionExpression");
            var test = words.AcceptAny(",", "=", "<", "<=", ">", ">=", "BETWEEN") ?? throw words.Unexpected();
            words.Operand();
            if (isPrefix)
                words.Expect(")");
            else if (test == "BETWEEN" && words.Accept("AND"))
                words.Operand();
        }

        return words.IsAtEnd ? partition : throw words.Unexpected();
    }
}

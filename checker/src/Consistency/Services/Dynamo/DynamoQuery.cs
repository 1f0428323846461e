using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>One page of a Query or Scan, of a table or of an index.</summary>
internal sealed class DynamoQuery
{
    /// <summary>
    /// The most Scan segments supported, because an item's possible segments are stored as a 64-bit mask.
    /// </summary>
    private const int MaxSegments = 62;

    private readonly DynamoTable _table;
    private readonly ItemSelection _selection;
    private readonly JsonObject? _reply;
    private readonly List<JsonObject>? _seen;
    private readonly JsonObject? _start;
    private readonly int _limit;
    private readonly int _segment;
    private readonly int _segments;
    private readonly bool _onlyCounts;

    public DynamoQuery(bool isScan, JsonObject request, JsonObject? reply, DynamoTable table)
    {
        string[] own = isScan ? ["Segment", "TotalSegments"] : ["KeyConditionExpression", "ScanIndexForward"];
        request.AllowOnly(
        [
            "TableName", "IndexName", "ExpressionAttributeNames", "ExpressionAttributeValues", "FilterExpression",
            "ProjectionExpression", "Select", "Limit", "ExclusiveStartKey", "ConsistentRead", "PageSize", .. own,
        ]);
        (_table, _reply, _selection) = (table, reply, new ItemSelection(request, table));
        _seen = reply?[DynamoSpecification.Malformed] is null
            ? reply?["Items"]?.Elements().Select(item => item.Members()).ToList()
            : null;
        _start = request["ExclusiveStartKey"] is { } start ? DynamoValues.Map(start) : null;
        _limit = (int?)request["Limit"] ?? int.MaxValue;
        (_segment, _segments) = ((int?)request["Segment"] ?? 0, (int?)request["TotalSegments"] ?? 1);
        _onlyCounts = (string?)request["Select"] == "COUNT";
        if (_limit < 1 || _segment < 0 || _segment >= _segments
            || (isScan ? request.ContainsKey(own[0]) != request.ContainsKey(own[1]) : request[own[0]] is null))
            throw new InvalidDataException("a parameter is missing or out of range");
        if (request["Select"] is { } select
            && !(_selection.ReturnsKeys && select.Text() is "COUNT" or "ALL_ATTRIBUTES"))
            throw new NotInModelException($"Select {select}");
        if (_segments > 1 && (_segments > MaxSegments || IsPaged || _onlyCounts || !_selection.ReturnsKeys))
            throw new NotInModelException("such a Segment");
        if (_start is not null && !table.RowOf(_start).StartsWith(_selection.Scope, StringComparison.Ordinal))
            throw new NotInModelException("an ExclusiveStartKey in another partition");
        if (_start is not null && _selection.IsIndexed && !_selection.Keys.TrueForAll(_start.ContainsKey))
            throw new NotInModelException("an incomplete ExclusiveStartKey");
    }

    private bool IsPaged => _start is not null || _limit < int.MaxValue;

    /// <param name="written">All rows that the group writes.</param>
    public ServiceStep ToStep(IEnumerable<string> written) => _segments > 1
        ? new ServiceStep([_selection.Scope], ReadSegment)
        : new ServiceStep([_selection.Scope], Read)
        {
            IsReadOnly = true,
            Split = _seen is not null && _selection.ReturnsKeys && IsWellFormed(_seen) ? () => Split(written) : null,
        };

    /// <summary>Checks whether <c>items</c> is a sub-multiset of <c>others</c>.</summary>
    private static bool IsPartOf(List<JsonObject> items, List<JsonObject> others)
    {
        var available = others.ToLookup(item => item.ToJsonString(), StringComparer.Ordinal);
        return items.CountBy(item => item.ToJsonString(), StringComparer.Ordinal)
            .All(item => item.Value <= available[item.Key].Count());
    }

    private bool IsWellFormed(List<JsonObject> items) => items.Count <= _limit
        && (_reply!["Count"] is not { } count || JsonNode.DeepEquals(count, items.Count))
        && (!_selection.ReturnsKeys || items.DistinctBy(_table.RowOf, StringComparer.Ordinal).Count() == items.Count)
        && !items.Zip(items.Skip(1)).Any(pair => _selection.MustPrecede(pair.Second, pair.First));

    private bool FollowsStart(JsonObject item) => _start is null || _selection.Compare(item, _start) > 0;

    private List<JsonObject> Reach(Rows rows, StepContext context) =>
    [
        .. rows.Under(_selection.Scope)
            .Select(row => DynamoRows.Read(row.Value)!)
            .Where(item => _selection.Reaches(item, context))
            .Order(_selection),
    ];

    private List<JsonObject> Project(IEnumerable<JsonObject> items, StepContext context) =>
        [.. items.Select(item => _selection.Project(item, context)).OfType<JsonObject>()];

    /// <summary>
    /// Checks one result page against the stored items. <c>LastEvaluatedKey</c> is optional on a full final page.
    /// </summary>
    private Transition Read(Rows rows, StepContext context)
    {
        var reached = Reach(rows, context);
        var found = reached.FindAll(FollowsStart);
        var items = Project(found.Take(_limit), context);
        var expected = new JsonObject { ["Items"] = _onlyCounts ? null : new JsonArray([.. items]) };
        if (_onlyCounts || _reply?["Count"] is not null)
            expected["Count"] = items.Count;
        if (_reply?["ScannedCount"] is not null)
            expected["ScannedCount"] = Math.Min(found.Count, _limit);
        if (found.Count != _limit || _reply?["LastEvaluatedKey"] is not null)
            expected["LastEvaluatedKey"] = DynamoRows.Select(found.ElementAtOrDefault(_limit - 1), _selection.Keys);

        var transition = Transition.Of(context.Seen(_reply), (rows, expected));
        if (transition.Next.Count > 0 || _seen is null || !IsWellFormed(_seen)
            || reached.Zip(reached.Skip(1)).All(pair => _selection.MustPrecede(pair.First, pair.Second))
            || !FitsPromisedOrder(reached, context))
            return transition;
        var fitsOtherOrder = IsPaged ? context.IsEnabled(DynamoDeviations.OtherOrder) : _seen.Count == items.Count;
        return fitsOtherOrder ? new Transition(rows) : transition;
    }

    /// <summary>
    /// Checks what holds however ties are ordered: a page has neither its start key nor an item before it, and has
    /// every item between that key and its last one.
    /// </summary>
    private bool FitsPromisedOrder(List<JsonObject> reached, StepContext context)
    {
        var last = _reply!["LastEvaluatedKey"] as JsonObject;
        var allowed = reached.Where(item =>
            _start is null || (_selection.Compare(item, _start) != 0 && !_selection.MustPrecede(item, _start)));
        var required = reached.Where(item => (_start is null || _selection.MustPrecede(_start, item))
            && (last is null || _selection.MustPrecede(item, last)));
        return IsPartOf(_seen!, Project(allowed, context)) && IsPartOf(Project(required, context), _seen!);
    }

    /// <summary>
    /// Checks one segment of a parallel Scan. Each item must belong to exactly one segment, so the model state tracks
    /// which segments are still possible for each item.
    /// </summary>
    private Transition ReadSegment(Rows rows, StepContext context)
    {
        if (!context.IsAnswered || _seen is null || context.IsEnabled(DynamoDeviations.SegmentIgnored))
            return Read(rows, context);
        var items = Project(Reach(rows, context), context);
        if (!IsPartOf(_seen, items))
            return Transition.Breaks("returns an item that the table does not hold");
        var returned = _seen.Select(_table.RowOf).ToHashSet(StringComparer.Ordinal);
        foreach (var item in items)
        {
            var name = FormattableString.Invariant(
                $"\nsegment\n{_segments} {_table.Prefix}{DynamoRows.Select(item, _selection.Keys)!.ToJsonString()}");
            var possible = (rows[name].Integer ?? ((1L << _segments) - 1))
                & (returned.Contains(_table.RowOf(item)) ? 1L << _segment : ~(1L << _segment));
            if (possible == 0)
                return Transition.Breaks("has an item in two segments or in none");
            rows = rows.With(name, possible);
        }

        return new Transition(rows);
    }

    /// <summary>Splits the page into one read per item, since DynamoDB does not promise a snapshot.</summary>
    private IEnumerable<ServiceStep> Split(IEnumerable<string> written)
    {
        var seen = _seen!.ToDictionary(_table.RowOf, StringComparer.Ordinal);
        var last = _limit < int.MaxValue ? _reply!["LastEvaluatedKey"] as JsonObject : null;
        return written.Where(row => row.StartsWith(_selection.Scope, StringComparison.Ordinal))
            .Union(seen.Keys, StringComparer.Ordinal)
            .Select(row =>
                new ServiceStep([row], (rows, context) => ReadItem(row, rows, context)) { IsReadOnly = true });

        Transition ReadItem(string row, Rows rows, StepContext context)
        {
            var expected = DynamoRows.Read(rows[row]) is { } item && _selection.Reaches(item, context)
                && FollowsStart(item) && (last is null || _selection.Compare(item, last) <= 0)
                    ? _selection.Project(item, context)
                    : null;
            return JsonNode.DeepEquals(expected, seen.GetValueOrDefault(row)) ? new Transition(rows) : new Transition();
        }
    }
}

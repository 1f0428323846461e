using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Picks random values for the variables in one request sequence.</summary>
internal sealed class RequestDraw(RequestTable table, SeededRandom random)
{
    private readonly Dictionary<string, string> _pinned = new(StringComparer.Ordinal);
    private bool _needsSubject;

    public Request Fill(Request row)
    {
        var filled = Placeholders.Replace(row.Arguments, Draw);
        return row with
        {
            Arguments = table.Protocol == RequestTable.Dynamo ? ExpressionPools.RemoveUnused(filled) : filled,
        };
    }

    /// <summary>
    /// Fills a setup request's variables with random values. The first variable marked <c>subject</c> gets its first
    /// listed value instead.
    /// </summary>
    public Request FillForState(Request row)
    {
        _needsSubject = true;
        var filled = Fill(row);
        _needsSubject = false;
        return filled;
    }

    /// <summary>Fills the variables of an expected reply, converting Redis quoting to JSON escapes.</summary>
    public string FillPattern(string json) => Placeholders.Replace(json, name =>
        Draw(name) is var value && value is not null && table.Protocol == RequestTable.Redis
            ? ReplyJson.Escape(string.Join(' ', RedisWords.Split(value)))
            : value);

    private string? Draw(string name)
    {
        if (_pinned.TryGetValue(name, out var value) || !table.Choices.TryGetValue(name, out var choices))
            return value;
        var isSubject = _needsSubject && table.Has("subject", name);
        _needsSubject &= !isSubject;
        value = Placeholders.Replace(isSubject ? choices[0] : random.Pick(choices), Draw);
        if (table.Has("pin", name))
            _pinned[name] = value;
        return value;
    }
}

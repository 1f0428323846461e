using System.Globalization;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The variable scope of one request file, whose definitions shadow those of earlier files.</summary>
internal sealed class TableVariables(RequestTable table)
{
    private const int MaxDepth = 32, MaxText = 16 << 20, MaxFilled = 64 << 20;

    /// <summary>The name that each of the file's variables has in the table.</summary>
    private readonly Dictionary<string, string> _own = new(StringComparer.Ordinal);

    private readonly Dictionary<string, Extent> _extents = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _refused = new(StringComparer.Ordinal);
    private long _text;

    /// <summary>Defines a variable and returns the unique name under which the table stores it.</summary>
    /// <exception cref="FormatException">The name is taken, or a choice is wrong.</exception>
    public string Define(string name, IEnumerable<string> choices)
    {
        string[] resolved = [.. choices.Select(Resolve)];
        var unique = table.Choices.ContainsKey(name) ? $"{name}={table.Choices.Count}" : name;
        if (Placeholders.IsLate(name) || !_own.TryAdd(name, unique))
            throw new FormatException($"{name} is already defined: choose another name");
        table.Choices[unique] = resolved;
        return unique;
    }

    /// <summary>Marks a variable as invalid, so that using it throws with this reason.</summary>
    public void Refuse(string name, string reason) => _refused[name] = reason;

    /// <summary>Rewrites variable references to their unique table names, and checks the expansion limits.</summary>
    /// <exception cref="FormatException">One is not defined, or they expand to too much.</exception>
    public string Resolve(string text)
    {
        if (Placeholders.List(text).FirstOrDefault(_refused.ContainsKey) is { } refused)
            throw new FormatException($"in ${{{refused}}}, {_refused[refused]}");
        var resolved = Placeholders.Replace(text, name => $"${{{_own.GetValueOrDefault(name, name)}}}");
        var extent = Measure(resolved);
        _text += extent.Text;
        if (extent.Depth > MaxDepth)
            throw new FormatException($"variables are nested over {MaxDepth} deep: write some of them out");
        if (_text > MaxText)
            throw new FormatException("the file expands to over 16 MiB: use ${fill:N} for long values, or split it");
        return extent.Filled > MaxFilled
            ? throw new FormatException("the line expands to over 64 MiB: send shorter values")
            : resolved;
    }

    private Extent Measure(string text) => Placeholders.List(text).Select(MeasureVariable).Aggregate(
        new Extent(text.Length, 0, 0),
        (sum, one) => new(sum.Text + one.Text, sum.Filled + one.Filled, Math.Max(sum.Depth, one.Depth + 1)));

    private Extent MeasureVariable(string name)
    {
        if (Placeholders.IsLate(name) || (table.Protocol == RequestTable.Admin && Placeholders.OfCluster.IsMatch(name)))
            return new(0, long.TryParse(name.Split(':')[^1], CultureInfo.InvariantCulture, out var size) ? size : 0, 0);
        if (_extents.TryGetValue(name, out var known))
            return known;
        if (!table.Choices.ContainsKey(name) && name.Split(':') is [("fill" or "noise" or "count") and var kind, _])
            throw new FormatException($"${{{kind}:N}} takes a number: give 0 to {(kind == "count" ? 9999 : 9999999)}");
        if (!table.Choices.TryGetValue(name, out var choices))
            throw new FormatException($"${{{name}}} is not defined: define it with let, or see docs/requests.md");
        var all = Array.ConvertAll(choices, Measure);
        return _extents[name] = new(all.Max(one => one.Text), all.Max(one => one.Filled), all.Max(one => one.Depth));
    }

    /// <summary>
    /// Upper bounds on a text's length after variable expansion, the bytes added at send time, and its nesting depth.
    /// </summary>
    private sealed record Extent(long Text, long Filled, int Depth);
}

using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>
/// Expands the <c>let</c> variables of a race file, producing one request per combination of choices.
/// </summary>
/// <param name="shipped">The built-in variables, which the file may shadow.</param>
internal sealed class RaceVariables(RaceVariables? shipped)
{
    private const int MaxRows = 1000, MaxLength = 16 << 10, MaxDepth = 32;

    /// <summary>This file's variables, each with its choices or the error that makes it unusable in races.</summary>
    private readonly Dictionary<string, (List<string>? Choices, string? Problem)> _own = new(StringComparer.Ordinal);

    /// <summary>
    /// Defines a variable. Errors are deferred until a race uses it, since it may be meant only for twin-cluster
    /// comparisons.
    /// </summary>
    public void Define(string definition)
    {
        var (name, choices) = TableReader.SplitDefinition("let", definition);
        try
        {
            _own[name] = RaceSample.Find(name) is null && !_own.ContainsKey(name)
                ? (Limit(choices.SelectMany(Expand)), null)
                : (null, $"{name} is already defined: give your variable another name");
        }
        catch (FormatException failure)
        {
            _own[name] = (null, $"in ${{{name}}}, {failure.Message}");
        }
    }

    /// <summary>
    /// Expands a line's variables into requests, leaving only the placeholders that a <see cref="Round"/> fills.
    /// </summary>
    /// <exception cref="FormatException">A variable is unknown or wrong, or there is too much.</exception>
    public List<string> Expand(string line) => Limit(Substitute(line, depth: 0));

    private static List<string> Limit(IEnumerable<string> rows) =>
        rows.Take(MaxRows + 1).ToList() is { Count: <= MaxRows } all
            ? all
            : throw new FormatException($"the line makes over {MaxRows} rows: give it fewer choices");

    private IEnumerable<string> Substitute(string line, int depth)
    {
        if (line.Length > MaxLength || depth > MaxDepth)
            throw new FormatException($"the row has over 16 KiB or {MaxDepth} variables: shorten it");
        return TableReader.Expand(line).SelectMany(row =>
            Placeholders.List(row).FirstOrDefault(IsVariable) is not { } name
                ? [row]
                : Find(name).SelectMany(choice =>
                    Substitute(Placeholders.Replace(row, one => one == name ? choice : null), depth + 1)));
    }

    private bool IsVariable(string name) => _own.ContainsKey(name) || RaceSample.Find(name) is null;

    private List<string> Find(string name) => _own.TryGetValue(name, out var variable)
        ? variable.Choices ?? throw new FormatException(variable.Problem)
        : shipped?.Find(name) ?? throw new FormatException(
            $"${{{name}}} is not defined for races: use ${{key}}, ${{other}} or ${{value}}, or define it with let");
}

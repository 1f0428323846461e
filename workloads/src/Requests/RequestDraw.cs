using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Draws the variables of one sequence.</summary>
internal sealed class RequestDraw(RequestTable table, SeededRandom random)
{
    private readonly Dictionary<string, string> _pinned = new(StringComparer.Ordinal);

    public Request Fill(Request row) => row with { Arguments = Placeholders.Replace(row.Arguments, Draw) };

    private string? Draw(string name)
    {
        if (_pinned.TryGetValue(name, out var value) || !table.Choices.TryGetValue(name, out var choices))
            return value;
        value = Placeholders.Replace(random.Pick(choices), Draw);
        if (table.Has("pin", name))
            _pinned[name] = value;
        return value;
    }
}

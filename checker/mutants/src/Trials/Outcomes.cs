using System.Text.Json;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>
/// Stores the latest outcome of each mutant. Outcomes are appended to a JSON Lines file immediately, so an interrupted
/// run loses none.
/// </summary>
internal sealed class Outcomes
{
    private readonly Dictionary<string, Outcome> _last = [];
    private readonly Lock _lock = new();
    private readonly string _file;

    public Outcomes(string file)
    {
        _file = file;
        foreach (var outcome in (File.Exists(file) ? File.ReadLines(file) : []).Where(line => line.EndsWith('}')).Select(line => JsonSerializer.Deserialize<Outcome>(line)!))
            _last[outcome.Id] = outcome;
    }

    /// <summary>Returns a mutant's latest outcome, or null if it was never tested.</summary>
    public Outcome? Of(string id)
    {
        lock (_lock)
            return _last.GetValueOrDefault(id);
    }

    public void Add(Outcome outcome)
    {
        lock (_lock)
        {
            // The break comes first, to end a line that a crash has left half written.
            if (outcome != _last.GetValueOrDefault(outcome.Id))
                File.AppendAllText(_file, "\n" + JsonSerializer.Serialize(outcome));
            _last[outcome.Id] = outcome;
        }
    }
}

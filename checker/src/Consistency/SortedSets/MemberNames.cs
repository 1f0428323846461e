using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>
/// Collects the possible members of each sorted set in a history, and whether each is set or incremented.
/// </summary>
internal sealed class MemberNames
{
    private readonly Dictionary<string, SortedSet<string>> _members = new(StringComparer.Ordinal);
    private readonly HashSet<(string Set, string Member)> _written = [];
    private readonly HashSet<(string Set, string Member)> _counted = [];

    /// <summary>A member that is both set and incremented, which cannot be checked; null if there is none.</summary>
    public (string Set, string Member)? Mixed => _written.Intersect(_counted).ToList() is [var mixed, ..] ? mixed : null;

    public IReadOnlyCollection<string> Of(string set) => _members.TryGetValue(set, out var members) ? members : [];

    public bool IsCounter(string set, string member) => _counted.Contains((set, member));

    /// <summary>Records the member that an add, remove or increment targets.</summary>
    public void Add(Operation invocation)
    {
        var member = invocation.Function switch
        {
            FunctionName.Add when invocation.Value.Count == 2 => invocation.Value[0].ToString(),
            FunctionName.Remove or FunctionName.Incr => invocation.Value.ToString(),
            _ => null,
        };
        if (member is null)
            return;
        var set = invocation.Key ?? "";
        if (!_members.TryGetValue(set, out var members))
            _members[set] = members = new SortedSet<string>(StringComparer.Ordinal);
        members.Add(member);
        (invocation.Function is FunctionName.Incr ? _counted : _written).Add((set, member));
    }
}

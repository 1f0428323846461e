using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Turns samples of the nodes' status into elections and snapshot transfers. Not thread-safe.</summary>
/// <param name="retained">The maximum number of log entries retained before a snapshot.</param>
internal sealed class RaftTracker(ulong retained)
{
    private readonly Dictionary<string, LogPosition?> _now = new(StringComparer.Ordinal);

    /// <summary>Each node's most recently reported last log index.</summary>
    private readonly Dictionary<string, ulong> _logged = new(StringComparer.Ordinal);

    /// <summary>
    /// For each node that needs a snapshot, the minimum snapshot index and whether the transfer was reported.
    /// </summary>
    private readonly Dictionary<string, (ulong Needed, bool IsReported)> _behind = new(StringComparer.Ordinal);

    private (string Node, ulong Term)? _leader;
    private bool _isLeaderLost;

    /// <summary>
    /// Processes a status sample, which is null if the node did not respond, and returns the changes detected.
    /// </summary>
    public List<(string Node, RaftObserved Seen)> Add(string node, LogPosition? position)
    {
        _now[node] = position;
        var changes = new[] { FindLeaderChange(node, position), FindSnapshot(node, position) }
            .OfType<(string Node, RaftChange Change)>()
            .Select(found => (found.Node, new RaftObserved(found.Change, _leader?.Term ?? 0)));
        return [.. changes];
    }

    private (string Node, RaftChange Change)? FindLeaderChange(string node, LogPosition? position)
    {
        if (position is { Leads: true, Term: var term } && !(_leader?.Term >= term))
        {
            var change = _leader is null ? RaftChange.LeaderFound : RaftChange.LeaderElected;
            (_leader, _isLeaderLost) = ((node, term), false);
            return (node, change);
        }

        if (_isLeaderLost || _leader?.Node != node || position is { Leads: true })
            return null;
        _isLeaderLost = true;
        return (_now.FirstOrDefault(other => other.Key != node && other.Value is not null).Key ?? node, RaftChange.LeaderLost);
    }

    private (string Node, RaftChange Change)? FindSnapshot(string node, LogPosition? position)
    {
        if (_behind.TryGetValue(node, out var behind) && position is { } now && now.Logged >= behind.Needed)
        {
            _behind.Remove(node);
            _logged[node] = now.Logged;
            return now.Snapshot >= behind.Needed ? (node, RaftChange.SnapshotInstalled) : null;
        }

        if (position is { } known)
            _logged[node] = known.Logged;
        var compacted = _leader is { } leader ? _now[leader.Node]?.Snapshot : null;
        if (!_logged.TryGetValue(node, out var logged) || !(logged + retained < compacted))
            return null;
        var isDue = !behind.IsReported && position is { Follows: true };
        _behind[node] = (logged + retained + 1, behind.IsReported || isDue);
        return isDue ? (node, RaftChange.SnapshotDue) : null;
    }
}

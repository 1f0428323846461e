using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// What the environment of every node says about its log and its elections. What is null keeps the node's default, and so does a variable that the node does not know:
/// upstream's binary has the first of them only.
/// </summary>
public sealed record NodeTuning
{
    /// <summary>Heartbeats an election timeout: enough that one that is late elects nobody.</summary>
    private const int HeartbeatsPerElection = 6;

    public static readonly NodeTuning Default = new();

    /// <summary>Entries between two snapshots (<c>ELASTICKV_RAFT_SNAPSHOT_COUNT</c>). A small number makes a node write a readable dump of its rows often.</summary>
    public int? SnapshotCount { get; init; }

    /// <summary>Entries that stay in the log behind a snapshot (<c>ELASTICKV_RAFT_CATCH_UP_ENTRIES</c>): who is further behind gets the snapshot.</summary>
    public int? CatchUpEntries { get; init; }

    /// <summary>The least time without a leader before there is an election (<c>ELASTICKV_RAFT_ELECTION_MS</c>).</summary>
    public TimeSpan? ElectionTimeout { get; init; }

    /// <summary>Whether nodes start without encryption flags.</summary>
    public bool Unencrypted { get; init; }

    /// <summary>Arguments added to every node's command line.</summary>
    public ImmutableArray<string> ExtraArguments { get; init; } = [];

    /// <summary>Variables set in every node's environment. They override the suite's own.</summary>
    public ImmutableSortedDictionary<string, string> ExtraVariables { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>The variables, by name.</summary>
    internal ImmutableDictionary<string, string> Variables()
    {
        var variables = ImmutableDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        Add("ELASTICKV_RAFT_SNAPSHOT_COUNT", SnapshotCount);
        Add("ELASTICKV_RAFT_CATCH_UP_ENTRIES", CatchUpEntries);
        Add("ELASTICKV_RAFT_ELECTION_MS", ElectionTimeout?.TotalMilliseconds);
        Add("ELASTICKV_RAFT_HEARTBEAT_MS", ElectionTimeout?.TotalMilliseconds / HeartbeatsPerElection);
        return variables.ToImmutable().SetItems(ExtraVariables);

        void Add(string name, double? value)
        {
            if (value is { } number)
                variables[name] = Math.Ceiling(number).ToString(CultureInfo.InvariantCulture);
        }
    }
}

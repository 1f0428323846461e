namespace Elastickv.Node.Configuration;

/// <summary>Timing constants of spec §12.2 and limits, as the environment may override them (§12.3). Times in milliseconds.</summary>
public sealed record Tuning
{
    public int TickMs { get; init; } = 10;

    public int HeartbeatMs { get; init; } = 200;

    public int ElectionMs { get; init; } = 2000;

    /// <summary>Entries applied between two snapshots.</summary>
    public ulong SnapshotCount { get; init; } = 10_000;

    /// <summary>
    /// Log entries retained before a snapshot's index, so that a slightly lagging follower needs no snapshot.
    /// </summary>
    public ulong CatchUpEntries { get; init; } = 5_000;

    /// <summary>Whether the leader takes a snapshot for each newcomer, so that it begins with one.</summary>
    internal bool SnapshotsForNewcomers { get; init; }

    /// <summary>Whether the first bootstrap member campaigns without waiting for an election timeout.</summary>
    internal bool HastensFirstElection { get; init; } = true;

    /// <summary>
    /// Whether a new WAL segment starts at the first snapshot after a Raft key change. Upstream waits until the current
    /// segment is full.
    /// </summary>
    internal bool SeparatesRaftKeys { get; init; } = true;

    /// <summary>How long old versions are kept.</summary>
    internal ulong RetentionMs { get; init; } = 30 * 60 * 1000;

    internal bool PreVote { get; init; } = true;

    /// <summary>How much shorter the leader lease is than the election timeout, to allow for clock drift.</summary>
    private const int LeaseMarginMs = 300;

    /// <summary>
    /// How long a leader may serve reads locally after quorum confirmation; 0 if the election timeout is too short.
    /// </summary>
    public int LeaseMs => LeaseCoveredBy(ElectionTimeoutMs);

    /// <summary>Returns the longest safe leader lease for a member's election timeout; 0 for none.</summary>
    public static int LeaseCoveredBy(int electionTimeoutMs) => Math.Max(0, electionTimeoutMs - LeaseMarginMs);

    /// <summary>The least time without a leader before this node helps to elect another.</summary>
    public int ElectionTimeoutMs => ElectionTicks * TickMs;

    public int HeartbeatTicks => Math.Max(1, HeartbeatMs / TickMs);

    public int ElectionTicks => Math.Max(HeartbeatTicks * 2, ElectionMs / TickMs);

    /// <summary>Ticks between the first bootstrap member's campaigns, while the others may still be starting.</summary>
    public int FoundingTicks => Math.Max(1, ElectionTicks / 10);

    /// <summary>Returns upstream's tuning with its two environment overrides. Unparsable values are ignored.</summary>
    internal static Tuning OfUpstream(Func<string, string?> environment)
    {
        var tuning = new Tuning
        {
            SnapshotCount = 100_000,
            CatchUpEntries = 0,
            SnapshotsForNewcomers = true,
            HastensFirstElection = false,
            SeparatesRaftKeys = false,
            PreVote = environment("ELASTICKV_RAFT_PRE_VOTE")?.Trim()
                is not ("0" or "f" or "F" or "false" or "FALSE" or "False"),
        };
        var text = environment("ELASTICKV_RAFT_SNAPSHOT_COUNT");
        return uint.TryParse(text, System.Globalization.CultureInfo.InvariantCulture, out var count)
            ? tuning with { SnapshotCount = Math.Max(1, count) }
            : tuning;
    }

    /// <exception cref="RefusalException">A variable holds no number above zero.</exception>
    public static Tuning FromEnvironment(Func<string, string?> environment)
    {
        var defaults = new Tuning();
        return new Tuning
        {
            HeartbeatMs = (int)Read("ELASTICKV_RAFT_HEARTBEAT_MS", (ulong)defaults.HeartbeatMs),
            ElectionMs = (int)Read("ELASTICKV_RAFT_ELECTION_MS", (ulong)defaults.ElectionMs),
            SnapshotCount = Read("ELASTICKV_RAFT_SNAPSHOT_COUNT", defaults.SnapshotCount),
            CatchUpEntries = Read("ELASTICKV_RAFT_CATCH_UP_ENTRIES", defaults.CatchUpEntries),
            RetentionMs = Read("ELASTICKV_MVCC_RETENTION_MS", defaults.RetentionMs),
        };

        ulong Read(string name, ulong fallback)
        {
            if (environment(name) is not { Length: > 0 } text)
                return fallback;
            return uint.TryParse(text, System.Globalization.NumberStyles.None, System.Globalization.CultureInfo.InvariantCulture, out var value) && value > 0
                ? value
                : throw new RefusalException($"{name}: \"{text}\" is no number above zero");
        }
    }
}

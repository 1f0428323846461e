using System.Collections.Immutable;
using System.Reflection;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>
/// The catalogue of probes. Expected refusals are matched by short patterns, which survive most rewordings.
/// </summary>
internal static class Probes
{
    internal const string WrongKey = "KEK cannot unwrap", Unreadable = "parse sidecar|sidecar is not readable";
    private const string Gate = "cutover-needs-all-members", GateReason = "capability check";
    private const string Halts = "no-call-halts", Malformed = "malformed-calls-refused";
    private const string Rows = "edited-rows-refused", Integrity = "integrity|tag mismatch";
    private const string Answers = "admin-answers-true", Commands = "operator-commands";
    private const string LoggedCutover = "cutovers-match-log", Environment = "kek-from-environment";
    private const string Collision = "collid|collision|same 16-bit", AboutKey = "key|dek|log|entr|snapshot";
    internal const string Behind = LogLines.StaleSidecar, Rollback = "at or below the local writer-registry";

    public static readonly Probe StorageVoterDown = new(Gate, "a storage cutover with a voter down", GateReason);
    public static readonly Probe RaftVoterDown = new(Gate, "a raft cutover with a voter down", GateReason);
    public static readonly Probe StorageLearnerPaused =
        new(Gate, "a storage cutover with a paused learner", GateReason);
    public static readonly Probe RaftLearnerPaused = new(Gate, "a raft cutover with a paused learner", GateReason);
    public static readonly Probe StorageFlagsLost =
        new(Gate, "a storage cutover after a voter lost its flags", GateReason);
    public static readonly Probe RaftFlagsLost = new(Gate, "a raft cutover after a voter lost its flags", GateReason);

    public static readonly Probe Capability = new("capability-true", "GetCapability without --encryption-enabled");

    public static readonly Probe PartialFlags =
        new("mutations-need-all-flags", "a mutating call without --encryption-enabled", "not configured")
        {
            LaterRefusal = "not bootstrapped",
        };

    public static readonly Probe CollidingMembers =
        new("no-keys-for-colliding-members", "a bootstrap that omits one of two colliding members", Collision)
        {
            MayBePreempted = true,
        };

    public static readonly Probe EqualIds = new(Malformed, "a bootstrap with equal key ids", "must differ|both");
    public static readonly Probe ZeroId = new(Malformed, "a bootstrap with key id 0", "reserved|non-zero");
    public static readonly Probe CollidingWriters = new(Malformed, "a bootstrap with colliding writers", Collision);
    public static readonly Probe WideEpoch =
        new(Malformed, "a registration with epoch 65536", "16-bit") { LaterRefusal = "not bootstrapped" };

    public static readonly Probe StaleEpoch = new(Halts, "a registration with a stale epoch", "epoch");
    public static readonly Probe CollidingWriter = new(Halts, "a colliding registration", Collision + "|member");
    public static readonly Probe UnusableKey = new(Halts, "a rotation to a key that does not unwrap", "wrap");
    public static readonly Probe OtherBytes = new(Halts, "a bootstrap with the same ids and other keys", "bootstrap");
    public static readonly Probe LateBootstrap = new(Halts, "the first bootstrap again after a rotation");

    public static readonly Probe RaftKeyInUse =
        new("raft-key-kept-while-needed", "retiring a raft key that the log needs", "referenc|raft log|WAL")
        {
            OtherWords = AboutKey,
        };

    public static readonly Probe ActiveRaftKey =
        new("raft-key-kept-while-needed", "retiring the active raft key", "active") { OtherWords = AboutKey };

    public static readonly Probe StorageEpochExhausted =
        new("exhausted-epoch-refused", "a start with storage epoch 65535", "0xFFFF");

    public static readonly Probe RaftEpochExhausted =
        new("exhausted-epoch-refused", "a start with raft epoch 65535", "0xFFFF");

    public static readonly Probe CutoverUnlikeSnapshot =
        new("cutover-matches-snapshot",
            "a start with another raft cutover than the snapshot's", "cutover index differs")
        {
            LaterRefusal = "contradicts the cutover at log entry",
        };

    public static readonly Probe CollidingStart = new("colliding-id-refused", "a start with a colliding id", Collision);

    public static readonly Probe UnknownHeader =
        new("unknown-snapshot-refused", "a start with the snapshot header EKVTHLC9", "unknown.*magic");

    public static readonly Probe RaftCutoverUnset =
        new(LoggedCutover, "a start with the raft cutover unset", "cutover") { MayBePreempted = true };

    public static readonly Probe RaftCutoverTooHigh =
        new(LoggedCutover, "a start with too high a raft cutover", "cutover") { MayBePreempted = true };

    public static readonly Probe StorageCutoverUnset =
        new(LoggedCutover, "a start with the storage cutover unset", "cutover|storage_env") { MayBePreempted = true };

    public static readonly Probe KekInEnvironment = new(Environment, "a start with the KEK in the environment");

    public static readonly Probe WrongKekInEnvironment =
        new(Environment, "a start with a wrong KEK in the environment", WrongKey);

    public static readonly Probe ShortKekInEnvironment =
        new(Environment, "a start with a KEK of 31 bytes in the environment", "exactly 32");

    public static readonly Probe TwoKekSources =
        new(Environment, "a start with two KEK sources", "exactly one|one source");

    public static readonly Probe MovedEnvelope = new(Rows, "a read of a moved envelope", Integrity);
    public static readonly Probe SwappedVersions = new(Rows, "a read of swapped versions", Integrity);
    public static readonly Probe CompressionFlag =
        new(Rows, "a read of a flipped compression flag", Integrity + "|flag");
    public static readonly Probe StateCleared = new(Rows, "a read of cleared state bits", Integrity);
    public static readonly Probe StateClearedWithExpiry =
        new(Rows, "a read of cleared state bits with a forged expiry", Integrity);
    public static readonly Probe StateSet =
        new(Rows, "a read of cleartext marked as encrypted", Integrity + "|envelope");
    public static readonly Probe ReservedBit = new(Rows, "a read of a reserved header bit", "reserved");
    public static readonly Probe TombstoneBit = new(Rows, "a read of a forged tombstone", Integrity);
    public static readonly Probe ChangedExpiry = new(Rows, "a read of a forged expiry", Integrity);
    public static readonly Probe ClearTombstone = new(Rows, "a read of a forged cleartext tombstone", Integrity);
    public static readonly Probe ReservedState = new(Rows, "a read of a reserved encryption state", "reserved");
    public static readonly Probe UnknownKey = new(Rows, "a read of an unknown key id", "unknown key_id");
    public static readonly Probe UnknownVersion = new(Rows, "a read of a future envelope", "envelope version");

    public static readonly Probe KeyMetrics = new("metrics-true", "the metrics of the sidecar");
    public static readonly Probe FailureMetric = new("metrics-true", "the metric of failed decryptions");

    public static readonly Probe Compressible = new("compression-lossless", "a read of a compressible value");
    public static readonly Probe WriteBudget = new("write-budget", "a write beyond a key's budget", "rotate|exhausted");

    public static readonly Probe StateReply = new(Answers, "GetSidecarState");
    internal static readonly Probe StateInChange = new(Answers, "GetSidecarState during a key change")
    {
        IsIncidental = true,
    };

    internal static readonly Probe StateAtIndex = new(Answers, "GetSidecarState for the applied index in its reply")
    {
        IsIncidental = true,
        Topic = "index",
    };

    public static readonly Probe ResyncReply = new(Answers, "ResyncSidecar");
    public static readonly Probe WrappedKeys = new(Answers, "the wrapped keys in a reply");
    public static readonly Probe AppliedIndex = new(Answers, "the index in the reply to a key change");

    public static readonly Probe RepeatedCutover = new(Answers, "the index in the reply to a repeated cutover");
    public static readonly Probe ChangeCommand = new(Commands, "a command that changes keys");
    public static readonly Probe StatusCommand = new(Commands, "the status command");
    public static readonly Probe NodeIdCommand = new(Commands, "the probe-node-id command");
    public static readonly Probe CommandAtFollower =
        new(Commands, "a command sent to a follower", ErrorTexts.NotLeader);

    public static readonly Probe StartupRotation = new("rotates-on-startup", "the rotation on startup");

    internal static readonly Probe CapabilityEpoch =
        new(Answers, "the epoch in GetCapability after a restart") { Topic = "epoch" };

    internal static readonly Probe StatusEpoch =
        new(Commands, "the epoch in the status command after a restart") { Topic = "epoch" };

    internal static readonly Probe ExitCode = new("refusal-exits-1", "the exit code of a refused start");

    private static readonly ImmutableArray<Probe> TamperedStarts =
    [
        WrongKek("another key", WrongKey),
        WrongKek("the next key, which others have beside the present one", WrongKey),
        WrongKek("31 bytes", "exactly 32"),
        WrongKek("33 bytes, the last a line feed", "exactly 32"),
        WrongKek("nothing", "exactly 32"),
        WrongKek("no file", "no such file"),
        WrongKek("a folder", "regular file"),
        WrongKek("a pipe that nobody writes to", "regular file"),
        WrongKek("the right key for all to read", "world-accessible"),
        Forged("empty", Unreadable),
        Forged("truncated", Unreadable),
        Forged("of version 3", "sidecar version"),
        Forged("without its active storage key", "no entry in keys"),
        Forged("of another cluster", WrongKey),
        Forged("with a purpose that there is not", "unsupported.*purpose"),
        Forged("of another node", Rollback) with { MayBePreempted = true },
        Forged("with its index at 0", Behind) with { MayBePreempted = true },
        Forged("with the keys of both purposes exchanged", "another key_id or purpose") with { MayBePreempted = true },
        Dropped("without --encryption-enabled", "sidecar present"),
        Dropped("without --kekFile", LogLines.NoKek),
        Dropped("without any flag of encryption", "encrypted") with { MayBePreempted = true },
        new("lost-sidecar-refused", NameStart(StartReason.WipedSidecar, null), Behind) { MayBePreempted = true },
        new("older-sidecar-refused", NameStart(StartReason.OlderSidecar, null), Behind) { MayBePreempted = true },
    ];

    /// <summary>Every probe, discovered by reflection so that a new one cannot be missed.</summary>
    /// <remarks>Listed on first use, since it loads every type, which would delay the start of each command.</remarks>
    public static ImmutableArray<Probe> All => !field.IsDefault ? field : field =
    [
        .. from table in typeof(Probe).Assembly.GetTypes()
           where table.Namespace == typeof(Probe).Namespace
           orderby table != typeof(Probes)
           from member in table.GetFields(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static)
           where member.FieldType == typeof(Probe)
           select (Probe)member.GetValue(null)!,
        .. KekUriProbes.Malformed.Select(start => start.Probe),
        .. TamperedStarts,
    ];

    internal static Probe? Find(string name) => All.FirstOrDefault(probe => probe.Name == name);

    /// <summary>Names the check of how a node starts after its files or flags were tampered with.</summary>
    internal static string NameStart(string reason, string? way) =>
        way is null ? $"a start after {reason}" : $"a start after {reason} ({way})";

    private static Probe WrongKek(string way, string reason) =>
        new("wrong-kek-refused", NameStart(StartReason.WrongKek, way), reason);

    private static Probe Forged(string way, string reason) =>
        new("invalid-sidecar-refused", NameStart(StartReason.ForgedSidecar, way), reason);

    private static Probe Dropped(string way, string reason) =>
        new("missing-flags-refused", NameStart(StartReason.DroppedFlags, way), reason);
}

using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Logging;
using Elastickv.Node.Snapshots;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Seams;

/// <summary>Startup guards and recovery steps that planted defects can replace.</summary>
internal sealed record StartSteps
{
    /// <summary>Transforms the WAL contents from which the node recovers.</summary>
    public Func<WalReplay, NodeOptions, WalReplay> Log { get; init; } = (replay, _) => replay;

    /// <summary>Whether an initial member bootstraps its group even if an empty WAL exists.</summary>
    public bool FoundsOnEmptyLog { get; init; } = true;

    /// <summary>A hook with which a defect can refuse startup before the store directory is opened.</summary>
    public Action<string, NodeOptions> CheckStore { get; init; } = (_, _) => { };

    /// <summary>Repairs the store directory after an interrupted snapshot install.</summary>
    public Action<string> RecoverStore { get; init; } = _ => { };

    /// <summary>Restores a store that lags the newest snapshot.</summary>
    public Action<FsmSnapshot, RowStore> RestoreRows { get; init; } = FsmSnapshotReader.Restore;

    /// <summary>A hook with which a defect can refuse startup based on the writer registry.</summary>
    public Action<StartState> CheckRegistry { get; init; } = _ => { };

    /// <summary>Whether startup compares a sidecar's nonce epochs with the registry and the log.</summary>
    public Func<Sidecar, bool> ChecksEpochs { get; init; } = _ => true;

    /// <summary>Whether a follower looks for its earlier epochs in the entries that it has missed.</summary>
    public bool ReadsPastEpochs { get; init; } = true;

    /// <summary>Whether startup persists the incremented nonce epochs before its remaining safety checks.</summary>
    public bool RaisesEpochsEarly { get; init; }

    /// <summary>Whether the stale-sidecar check also runs for a missing sidecar, treating it as empty.</summary>
    public bool ChecksMissingSidecar { get; init; } = true;

    /// <summary>Whether the stale-sidecar check also runs for a sidecar whose applied index is 0.</summary>
    public bool ChecksIndexZero { get; init; } = true;

    /// <summary>Reads the header of the newest snapshot, before store and log are opened.</summary>
    public Func<string, SnapshotHeader> ReadSnapshotHeader { get; init; } = FsmSnapshotReader.ReadHeader;

    /// <summary>
    /// Whether startup checks that the newest snapshot and the sidecar agree on where Raft log encryption began.
    /// </summary>
    public bool ChecksSnapshotCutover { get; init; } = true;

    /// <summary>Whether the members must have distinct 16-bit node ids.</summary>
    public bool ChecksMemberIds { get; init; } = true;

    /// <summary>
    /// Whether startup checks that the sidecar and the log agree on the indexes at which encryption began.
    /// </summary>
    public bool ChecksLoggedCutovers { get; init; } = true;

    /// <summary>A hook that runs after the startup checks and before log replay.</summary>
    public Action<StartState> BeforeReplay { get; init; } = _ => { };

    /// <summary>Whether <c>--encryption-rotate-on-startup</c> takes effect.</summary>
    public bool RotatesIfAsked { get; init; } = true;

    /// <summary>Gets the raft id if the key service fails that rotation. An exception ends the retries.</summary>
    public Action<string, KeyServiceException, NodeLog> RotationFailed { get; init; } = (_, _, _) => { };
}

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>What a fault measured while it worked; see <see cref="EffectObserved"/>.</summary>
public enum Effect
{
    /// <summary>An admin call got a reply.</summary>
    CallAnswered,

    /// <summary>The caller of an admin call gave up before the reply.</summary>
    CallCutShort,

    /// <summary>The leader acknowledged a request to transfer its leadership.</summary>
    TransferAcknowledged,

    /// <summary>The node took malformed or unfinished requests.</summary>
    RequestsTaken,

    /// <summary>Clients had to wait.</summary>
    ClientsHeld,

    /// <summary>The node's disk was frozen for as long as was asked.</summary>
    DiskStalled,

    /// <summary>Files of a stopped node were replaced by changed ones.</summary>
    FilesChanged,

    /// <summary>A newcomer was killed after it had reported its first snapshot.</summary>
    KilledAfterSnapshot,

    /// <summary>A write to a part of the node's disk was refused.</summary>
    WritesFailed,
}

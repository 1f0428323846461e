namespace Elastickv.Node.Consensus;

/// <summary>Determines how the cutover barrier and the raft envelope treat a proposal.</summary>
public enum ProposalKind
{
    /// <summary>Client writes and lease entries, rejected while the cutover barrier is closed.</summary>
    User,

    /// <summary>Encryption entries (registration, rotation, …): pass the barrier, sealed after the cutover.</summary>
    Admin,

    /// <summary>The raft cutover marker alone: passes the barrier, never sealed (spec §3.4).</summary>
    Marker,
}

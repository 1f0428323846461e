namespace Elastickv.Node.Consensus;

/// <summary>Determines how the cutover barrier and the raft envelope treat a proposal.</summary>
public enum ProposalKind
{
    /// <summary>Client writes and lease entries, rejected while the cutover barrier is closed.</summary>
    User,

    /// <summary>
    /// A key management entry, such as a registration or rotation. It is allowed during the switch to log encryption,
    /// and encrypted afterwards.
    /// </summary>
    Admin,

    /// <summary>
    /// The entry that switches on log encryption. It is allowed while client proposals are blocked, and is never
    /// encrypted (spec §3.4).
    /// </summary>
    Marker,
}

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// The categories of error that a correct node can return. Each is legitimate only in certain situations.
/// </summary>
internal enum ErrorMeaning
{
    /// <summary>An answer that says nothing about the cluster's health, such as an unsupported command.</summary>
    Answer,

    /// <summary>The request conflicted with another write or its lock.</summary>
    Conflict,

    /// <summary>The node sheds load.</summary>
    Busy,

    Timeout,

    NoLeader,

    /// <summary>The connection to the node, or from there to its leader, was refused or broke.</summary>
    Disconnected,

    /// <summary>
    /// Writes must wait until encryption is switched on, the node has registered as a writer, or it has a lease.
    /// </summary>
    NotReady,

    /// <summary>
    /// A generic error that may mean no leader, a lost connection, a node that is not ready, or a timeout.
    /// </summary>
    Unavailable,

    /// <summary>The request needs every member, not only a majority.</summary>
    MemberMissing,
}

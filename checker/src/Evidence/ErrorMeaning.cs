namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>What an error of a correct node can mean. Each meaning is lawful only in some situations.</summary>
internal enum ErrorMeaning
{
    /// <summary>An answer that says nothing about the cluster's health, such as an unsupported command.</summary>
    Answer,

    /// <summary>The request lost against another write, or met its lock.</summary>
    Conflict,

    /// <summary>The node sheds load.</summary>
    Busy,

    Timeout,

    NoLeader,

    /// <summary>The connection to the node, or from there to its leader, was refused or broke.</summary>
    Disconnected,

    /// <summary>Writes are held back for a cutover, a writer's registration or a lease.</summary>
    NotReady,

    /// <summary>The protocol hides which of the three meanings above it is, or whether it is a timeout.</summary>
    Unavailable,

    /// <summary>The request needs every member, not only a majority.</summary>
    MemberMissing,
}

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Why a request did not succeed. Rules read this, and the error's text only if the node wrote it.</summary>
internal enum Failure
{
    /// <summary>The node answered with an error.</summary>
    NodeError,

    /// <summary>The node answered with HTTP status 500 or 503 and no text, as it must for HEAD.</summary>
    BareStatus,

    /// <summary>There was no connection, so no byte left the client.</summary>
    NotSent,

    /// <summary>Not sent, because the node had closed the connection since its last use.</summary>
    ClosedWhileIdle,

    /// <summary>Not sent, because the time was up first.</summary>
    NotSentInTime,

    /// <summary>The connection broke before the whole reply came.</summary>
    Lost,

    TimedOut,

    /// <summary>The client could not finish an operation of several requests, or cannot tell its effect.</summary>
    GivenUp,

    /// <summary>An optimistic transaction lost against another write.</summary>
    Aborted,

    /// <summary>The request's own condition did not hold. That is an answer.</summary>
    Declined,

    /// <summary>The node gave a reply that the request cannot have.</summary>
    WrongReply,

    /// <summary>A wrong reply of a type that only another command has.</summary>
    ForeignReply,
}

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// The reason why a request did not succeed. Checkers use this instead of the error text, unless the node wrote that
/// text.
/// </summary>
internal enum Failure
{
    NodeError,

    /// <summary>The node answered with HTTP status 500 or 503 and no text, as it must for HEAD.</summary>
    BareStatus,

    /// <summary>There was no connection, so no byte left the client.</summary>
    NotSent,

    /// <summary>Not sent, because the node had closed the connection since its last use.</summary>
    ClosedWhileIdle,

    /// <summary>The request timed out before it was sent.</summary>
    NotSentInTime,

    /// <summary>The connection broke before the whole reply came.</summary>
    Lost,

    TimedOut,

    /// <summary>The client could not finish a multi-request operation, or cannot determine its effect.</summary>
    GivenUp,

    /// <summary>An optimistic transaction aborted because of a conflicting write.</summary>
    Aborted,

    /// <summary>The request's own condition was false, which is a valid response rather than an error.</summary>
    Declined,

    /// <summary>The node's reply is not valid for the request.</summary>
    WrongReply,

    /// <summary>The reply has a type that only a different command returns.</summary>
    ForeignReply,
}

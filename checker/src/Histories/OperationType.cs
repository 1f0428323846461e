namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Jepsen's event types: an invocation and three kinds of completion.</summary>
public enum OperationType
{
    /// <summary>The process is about to send the operation.</summary>
    Invoke,

    /// <summary>The operation certainly happened, between its invocation and now.</summary>
    Ok,

    /// <summary>The operation certainly did not happen, and never will.</summary>
    Fail,

    /// <summary>
    /// The outcome is indeterminate: the operation may have happened, may happen later, or never. The process retires.
    /// </summary>
    Info,
}

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Where a key change or a registration is held open. Steps spell these in lower case.</summary>
internal enum Hold
{
    /// <summary>Before the proposal: the followers are paused, so the leader cannot confirm that it leads.</summary>
    Pause,

    /// <summary>Before a cutover's proposal: the leader's request for a member's capability is delayed.</summary>
    Fanout,

    /// <summary>From the proposal to the commit: appends are delayed, from the operation's entry on.</summary>
    Append,

    /// <summary>From the commit to the apply: the leader waits for its sidecar.</summary>
    Apply,

    /// <summary>Before the proposal of the follower's next registration: its request is delayed.</summary>
    Request,

    /// <summary>After the apply of that registration: the leader's reply is delayed beyond the attempt.</summary>
    Reply,
}

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>The kinds of <see cref="RunEvent"/>, as written to <c>timeline.jsonl</c>.</summary>
internal static class RunEventKind
{
    public const string FaultBegin = "fault-begin";
    public const string FaultEnd = "fault-end";
    public const string RolloutBegin = "rollout-begin";
    public const string RolloutEnd = "rollout-end";

    /// <summary>One call of a rollout step, with the leader that it was sent to and its answer.</summary>
    public const string RolloutAttempt = "rollout-attempt";

    /// <summary>A phase is reached: every write invoked from here on belongs to it.</summary>
    public const string Phase = "phase";
    public const string NodeStart = "node-start";
    public const string NodeExit = "node-exit";

    /// <summary>
    /// A stopped node's sidecar was altered so that it must refuse to start. The event's name is the start reason.
    /// </summary>
    public const string Tampered = "tampered";

    /// <summary>An admin call that had to be refused; the name says why, and the detail begins with <see cref="AdminAnswer.Refused"/> or <see cref="AdminAnswer.Accepted"/>.</summary>
    public const string ForbiddenCall = "forbidden-call";

    /// <summary>All faults have been healed and all nodes started, so the cluster must serve requests again.</summary>
    public const string Healed = "healed";

    /// <summary>The final reads begin: every key from every node's address.</summary>
    public const string FinalReads = "final-reads";

    /// <summary>The disk of a node was captured; the name is the label of the image.</summary>
    public const string Capture = "capture";

    /// <summary>
    /// Part of a node's disk could not be captured at the end of the run. The detail gives the path and reason.
    /// </summary>
    public const string Unseen = "unseen";
    public const string Note = "note";
}

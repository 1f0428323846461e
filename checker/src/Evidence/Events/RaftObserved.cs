namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A change in the Raft group, seen by polling the nodes' status while the plan ran.</summary>
/// <param name="Term">The term of the last leader.</param>
[EventType("raft-observed")]
internal sealed record RaftObserved(RaftChange Change, ulong Term) : EventData
{
    public const string Kind = "raft";

    public override string Describe() => Change switch
    {
        RaftChange.LeaderFound => $"it leads in term {Term}",
        RaftChange.LeaderLost => $"the leader of term {Term} is gone",
        RaftChange.LeaderElected => $"it was elected in term {Term}",
        RaftChange.SnapshotDue => "it needs a snapshot",
        _ => "it installed a snapshot",
    };
}

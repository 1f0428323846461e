namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Findings that a replica disagrees with its log, its peers or the clients. Worst first.</summary>
internal static class ReplicaKinds
{
    public static readonly FindingKind SnapshotDiffers = new("snapshot-differs", RankedMechanisms.ReplicasDiffer)
    {
        Meaning = "A node's store no longer matches one of its own earlier snapshots.",
    };

    public static readonly FindingKind SidecarNotAsLogged = new(
        "sidecar-not-as-logged",
        Harm.LosesData,
        "a sidecar disagrees with the Raft log",
        "a sidecar records the keys and cutovers in its Raft log")
    {
        Meaning = "A sidecar disagrees with the committed log.",
        IsSidecarLag = true,
    };

    public static readonly FindingKind LogDiffers = new("log-differs", RankedMechanisms.ReplicasDiffer)
    {
        Meaning = "Nodes committed different entries at the same index: their logs have diverged.",
    };

    public static readonly FindingKind LogNotApplied = new("log-not-applied", RankedMechanisms.LogNotApplied)
    {
        Meaning = "A node's store does not match the committed log.",
    };

    public static readonly FindingKind ValueTwice = new("value-twice", RankedMechanisms.WriteTwice)
    {
        Meaning = "A write took effect twice: it was retried although it had been executed.",
    };

    public static readonly FindingKind FailedValue = new("failed-value", RankedMechanisms.FailedWriteApplied)
    {
        Meaning = "A write took effect although the client was told that it had failed.",
    };

    public static readonly FindingKind LostVersion = new("lost-version", RankedMechanisms.WriteLost)
    {
        Meaning = "A node is missing an acknowledged version, although it has applied later writes.",
    };

    public static readonly FindingKind StaleValue = new("stale-value", RankedMechanisms.StaleRead)
    {
        Meaning = "The newest version of a key is older than what clients had written or read.",
    };

    public static readonly FindingKind LostValue = new("lost-value", RankedMechanisms.WriteLost)
    {
        Meaning = "A node holds no version of a key that clients wrote, although it has applied later writes.",
    };

    public static readonly FindingKind ReplicaDiffers = new("replica-differs", RankedMechanisms.ReplicasDiffer)
    {
        Meaning = "Nodes at the same index hold different rows.",
    };

    public static readonly FindingKind VoteNotStored = new("vote-not-stored", RankedMechanisms.VoteNotStored);

    public static readonly FindingKind OlderTermCommitted = new(
        "older-term-committed", RankedMechanisms.OlderTermCommitted);

    public static readonly FindingKind RowNotLogged = new("row-not-logged", RankedMechanisms.RowNotLogged);

    public static readonly FindingKind LiveValueCollected = new(
        "live-value-collected",
        Harm.LosesData,
        "the collector of old versions removed a live value",
        "the newest version of a key is kept, however old it is");

    public static readonly FindingKind DeletionCollected = new(
        "deletion-collected",
        Harm.LosesData,
        "the collector of old versions brought a deleted value back",
        "a deletion is kept for as long as a value that it hides");
}

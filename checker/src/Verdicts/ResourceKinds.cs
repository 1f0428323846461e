namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The finding kinds for resource leaks, unbounded growth and stalls.</summary>
internal static class ResourceKinds
{
    private const string Released = "an idle node holds no more after a cycle of work than after the one before";

    public static readonly FindingKind LogNotTruncated = new("log-not-truncated", RankedMechanisms.LogNotTruncated);
    public static readonly FindingKind SnapshotsKept = new(
        "snapshots-kept",
        Harm.Minor,
        "old snapshots are not removed",
        "a node keeps its three newest snapshots, since older ones fill the disk and hold cleartext or need old keys");

    public static readonly FindingKind PossibleLeak = new("possible-leak")
    {
        Advice = "Compare the profiles. To see whether the growth ends, run a scenario file with more cycles and a low "
            + "snapshot-count and catch-up-entries.",
    };

    public static readonly FindingKind MemoryLeak = new(
        "memory-leak", Harm.StopsNodes, "a node leaks memory", Released);

    public static readonly FindingKind GoroutineLeak = new(
        "goroutine-leak", Harm.StopsNodes, "a node leaks goroutines or tasks", Released);

    public static readonly FindingKind DescriptorLeak = new(
        "descriptor-leak", Harm.StopsNodes, "a node leaks file descriptors", Released);

    public static readonly FindingKind ThreadLeak = new(
        "thread-leak", Harm.StopsNodes, "a node leaks threads", Released);

    public static readonly FindingKind WritesStalled = new(
        "writes-stalled",
        Harm.StopsNodes,
        "writes stall",
        "a rollout step or a snapshot holds back writes for about one commit");

    public static readonly FindingKind ReadsStalled = new(
        "reads-stalled", Harm.StopsNodes, "reads stall", "reads are answered during rollout steps and snapshots");

    public static readonly FindingKind KeyServiceOverused = new(
        "key-service-overused",
        Harm.StopsNodes,
        "nodes keep calling the key service",
        "a node unwraps each data key once, so requests do not depend on the key service");

    public static readonly FindingKind TooFewCheckpoints = new("too-few-checkpoints") { Lack = Lack.DidNotHappen };
}

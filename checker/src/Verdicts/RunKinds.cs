namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Findings about how nodes start, stop, serve and answer admin calls.</summary>
internal static class RunKinds
{
    public static readonly FindingKind StartedInSpite = new("started-in-spite", RankedMechanisms.StartedInSpite);
    public static readonly FindingKind HungInSpite = new("hung-in-spite", RankedMechanisms.StartedInSpite);
    public static readonly FindingKind ChangedByRefusal = new("changed-by-refusal", RankedMechanisms.ChangedByRefusal);
    public static readonly FindingKind Accepted = new("accepted", RankedMechanisms.ForbiddenCallAccepted);
    public static readonly FindingKind BareError = new("bare-error", RankedMechanisms.ErrorWithoutCode);

    public static readonly FindingKind KeepsFailing = new("keeps-failing", RankedMechanisms.KeepsFailing);

    public static readonly FindingKind WritesKeepFailing = new("writes-keep-failing", RankedMechanisms.KeepsFailing)
    {
        Disruption = Disruption.Outage,
    };

    public static readonly FindingKind Leftover = new(
        "leftover",
        Harm.ExposesData,
        "a temporary copy of data outlives a crash",
        "a node that starts removes the temporary stores, snapshots and sidecars of its earlier processes");

    public static readonly FindingKind Halted = new("halted", RankedMechanisms.NodeHalted);
    public static readonly FindingKind RefusedWithoutCause = new("refused-without-cause", RankedMechanisms.NodeRefused);
    public static readonly FindingKind Died = new("died", RankedMechanisms.NodeDied);
    public static readonly FindingKind MembersDiffer = new("members-differ", RankedMechanisms.MembersDiffer);
    public static readonly FindingKind ReplicaStalled = new("replica-stalled", RankedMechanisms.ReplicaStalled);
    public static readonly FindingKind Unavailable = new("unavailable", RankedMechanisms.Unavailable);
    public static readonly FindingKind NotLive = new("not-live", RankedMechanisms.NotServing);

    public static readonly FindingKind UnexplainedRequests = new("unexplained-requests")
    {
        Lack = Lack.DidNotHappen,
        Advice = Remedies.ReadRequests,
    };

    public static readonly FindingKind Starved = new("starved") { Advice = Remedies.LowerLoad };

    public static readonly FindingKind NeedsOneLeader = new(
        "needs-one-leader",
        Harm.StopsNodes,
        "clients are served only while one node leads every Raft group",
        "any node may lead any group")
    {
        Disruption = Disruption.Outage,
    };

    public static readonly FindingKind PanicRecovered = new(
        "panic-recovered", Harm.Minor, "a node panicked and kept running", "no request or background task panics");

    public static readonly FindingKind DecryptionFailed = new(
        "decryption-failed",
        Harm.LosesData,
        "a node failed to decrypt a stored value",
        "every value that a node has stored decrypts");

    public static readonly FindingKind CommittedWithoutQuorum = new(
        "committed-without-quorum",
        Harm.LosesData,
        "a leader committed entries that no majority of the voters holds",
        "only voters count towards a quorum");

    public static readonly FindingKind RemovedMemberLeads = new(
        "removed-member-leads",
        Harm.WrongAnswer,
        "a leader keeps leading after its removal",
        "a leader steps down once it has applied its own removal");

    public static readonly FindingKind PromiseBroken = new(
        "promise-broken",
        Harm.WrongAnswer,
        "a promise of the design was broken",
        "a node keeps each promise in docs/promises.md");

    public static readonly FindingKind WrongRefusal = new(
        "wrong-refusal",
        Harm.Minor,
        "a refusal has the wrong reason, so its guard may be missing",
        "each guard refuses with its own reason")
    {
        Advice = "Check that the guard still exists. If its error was reworded, keep the words that are quoted here.",
    };

    public static readonly FindingKind StepRefused = new(
        "step-refused",
        Harm.StopsNodes,
        "a healthy cluster keeps refusing a legal step",
        "a healthy cluster carries out every legal key operation");

    public static readonly FindingKind DataRace = new(
        "data-race",
        Harm.WrongAnswer,
        "goroutines race on shared memory",
        "accesses to shared memory are synchronized");
}

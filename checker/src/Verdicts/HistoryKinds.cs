namespace Elastickv.Jepsen.Checker.Verdicts;

internal static class HistoryKinds
{
    public static readonly FindingKind Duplicated = new("duplicated", RankedMechanisms.WriteTwice);
    public static readonly FindingKind DuplicateElements = new("duplicate-elements", RankedMechanisms.WriteTwice);
    public static readonly FindingKind DuplicateElement = new("duplicate-element", RankedMechanisms.WriteTwice);
    public static readonly FindingKind G1a = new("G1a", RankedMechanisms.FailedWriteApplied);
    public static readonly FindingKind DirtyUpdate = new("dirty-update", RankedMechanisms.FailedWriteApplied);
    public static readonly FindingKind LostWrite = new("lost-write", RankedMechanisms.WriteLost);

    /// <summary>Only verdicts of earlier releases have this kind.</summary>
    public static readonly FindingKind ObjectLost = new(
        "object-lost",
        Harm.LosesData,
        "an object has lost its contents",
        "after a failed write, an object has its old or its new contents");
    public static readonly FindingKind Lost = new("lost", RankedMechanisms.WriteLost);
    public static readonly FindingKind FutureRead = new("future-read", RankedMechanisms.FutureValue);
    public static readonly FindingKind GarbageRead = new("garbage-read", RankedMechanisms.FutureValue);
    public static readonly FindingKind Unexpected = new("unexpected", RankedMechanisms.FutureValue);
    public static readonly FindingKind StaleRead = new("stale-read", RankedMechanisms.StaleRead);
    public static readonly FindingKind Stale = new("stale", RankedMechanisms.StaleRead);
    public static readonly FindingKind WentBack = new("went-back", RankedMechanisms.StaleRead);
    public static readonly FindingKind G0 = new("G0", RankedMechanisms.NotAtomic);
    public static readonly FindingKind G1b = new("G1b", RankedMechanisms.NotAtomic);
    public static readonly FindingKind G1c = new("G1c", RankedMechanisms.NotAtomic);
    public static readonly FindingKind GSingleItem = new("G-single-item", RankedMechanisms.NotAtomic);
    public static readonly FindingKind GNonadjacentItem = new("G-nonadjacent-item", RankedMechanisms.NotAtomic);
    public static readonly FindingKind G2Item = new("G2-item", RankedMechanisms.NotAtomic);
    public static readonly FindingKind Internal = new("internal", RankedMechanisms.NotAtomic);
    public static readonly FindingKind LostUpdate = new("lost-update", RankedMechanisms.NotAtomic);
    public static readonly FindingKind FracturedRead = new("fractured-read", RankedMechanisms.NotAtomic);
    public static readonly FindingKind CausalityViolation = new("causality-violation", RankedMechanisms.NotAtomic);
    public static readonly FindingKind LongFork = new("long-fork", RankedMechanisms.NotAtomic);
    public static readonly FindingKind IncompatibleOrder = new("incompatible-order", RankedMechanisms.NotAtomic);
    public static readonly FindingKind CyclicVersions = new("cyclic-versions", RankedMechanisms.NotAtomic);
    public static readonly FindingKind NotConsistent = new("not-consistent", RankedMechanisms.NotAtomic);
    public static readonly FindingKind WrongTotal = new("wrong-total", RankedMechanisms.NotAtomic);
    public static readonly FindingKind WrongBalance = new("wrong-balance", RankedMechanisms.NotAtomic);
    public static readonly FindingKind WrongAccounts = new("wrong-accounts", RankedMechanisms.NotAtomic);
    public static readonly FindingKind NegativeBalance = new("negative-balance", RankedMechanisms.NotAtomic);
    public static readonly FindingKind OutOfOrder = new("out-of-order", RankedMechanisms.WrongOrder);
    public static readonly FindingKind WrongOrder = new("wrong-order", RankedMechanisms.WrongOrder);
    public static readonly FindingKind LeftOut = new("left-out", RankedMechanisms.LeftOut);
    public static readonly FindingKind GoneBeforeEnd = new("gone-before-end", RankedMechanisms.WrongLifetime);
    public static readonly FindingKind ServedAfterEnd = new("served-after-end", RankedMechanisms.WrongLifetime);
    public static readonly FindingKind DeliveredTwice = new("delivered-twice", RankedMechanisms.DeliveredTwice);
    public static readonly FindingKind NotLinearizable = new("not-linearizable", RankedMechanisms.NotLinearizable);
    public static readonly FindingKind OutOfBounds = new("out-of-bounds", RankedMechanisms.NotLinearizable);

    public static readonly FindingKind RedisIncompatible = new(
        "redis-incompatible", RankedMechanisms.RedisIncompatible);

    public static readonly FindingKind DynamodbIncompatible = new(
        "dynamodb-incompatible", RankedMechanisms.DynamodbIncompatible);

    public static readonly FindingKind S3Incompatible = new("s3-incompatible", RankedMechanisms.S3Incompatible);

    public static readonly FindingKind SqsIncompatible = new("sqs-incompatible", RankedMechanisms.SqsIncompatible);

    public static readonly FindingKind ForeignReply = new("foreign-reply", RankedMechanisms.ForeignReply);

    public static readonly FindingKind DequeuedTwice = new(
        "dequeued-twice",
        Harm.Inconsistent,
        "an element was dequeued twice",
        "an element that was enqueued once is dequeued at most once");

    public static readonly FindingKind DuplicateId = new(
        "duplicate-id", Harm.Inconsistent, "two requests were given the same id", "every generated id is unique");

    public static readonly FindingKind IncompatibleReads = new(
        "incompatible-reads",
        Harm.Inconsistent,
        "two reads contradict each other",
        "of two reads of data that only grows, one includes the other");

    public static readonly FindingKind NotEmpty = new(
        "not-empty",
        Harm.Inconsistent,
        "a queue that held an element was reported empty",
        "a dequeue returns an element if the queue has one");

    public static readonly FindingKind WrittenTwice = new(
        "written-twice",
        Harm.WrongAnswer,
        "the history writes the same value twice",
        "every write has a unique value, so that reads can be traced");

    public static readonly FindingKind NotDrained = new("not-drained") { Lack = Lack.NotServed };
    public static readonly FindingKind NoBalance = new("no-balance");
    public static readonly FindingKind CausalCycle = new("causal-cycle");
    public static readonly FindingKind InconsistentOffsets = new("inconsistent-offsets");
    public static readonly FindingKind PrecommittedRead = new("precommitted-read");
    public static readonly FindingKind NotInModel = new("not-in-model");
    public static readonly FindingKind NoTimes = new("no-times");
    public static readonly FindingKind ClocksSet = new("clocks-set");
    public static readonly FindingKind ClocksUnknown = new("clocks-unknown");
    public static readonly FindingKind NeverSucceeded = new("never-succeeded");
    public static readonly FindingKind MalformedHistory = new("malformed-history");
    public static readonly FindingKind CircularCas = new("circular-cas");
    public static readonly FindingKind NotDecided = new("not-decided");
    public static readonly FindingKind PartlyDecided = new("partly-decided");
    public static readonly FindingKind OrderUnclear = new("order-unclear");
    public static readonly FindingKind Duplicate = new("duplicate");
    public static readonly FindingKind Unseen = new("unseen");
    public static readonly FindingKind G2 = new("G2");
}

using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Verdicts.Harm;

namespace Elastickv.Jepsen.Checker.Disks.Lives;

/// <summary>
/// The kinds of violation checked after each step in a sequence of admin calls and restarts. A violation is written
/// <c>kind</c> or <c>kind: detail</c>.
/// </summary>
internal static class LifeViolations
{
    public const string Stops = "stops", PeerStops = "peer-stops", Crashes = "crashes", NotServing = "not-serving";
    public const string LostSet = "lost-set", LostPut = "lost-put", Unreadable = "unreadable";
    public const string WrongValue = "wrong-value", KeyOnDisk = "key-on-disk", Undecryptable = "undecryptable";
    public const string ClearEntry = "cleartext-entry", LostWrite = "lost-write", ChangedTwice = "changed-twice";
    public const string ClearStore = "cleartext-in-store", ClearLog = "cleartext-in-log";
    public const string StorageNonce = "storage-nonce-reused", RaftNonce = "raft-nonce-reused";
    public const string BudgetExceeded = "budget-exceeded", BackupMisjudged = "backup-misjudged";
    public const string RowChanged = "row-changed", DamageUnreported = "damage-unreported";
    public const string StaleStatus = "stale-status", Unconfirmed = "leader-unconfirmed";
    public const string RewriteFails = "rewrite-fails";

    private static readonly FindingKind[] OfKeyOperations =
    [
        KeyStateKinds.RetiredKeyNeeded, KeyStateKinds.KeyChanged, KeyStateKinds.RewrapIncomplete,
        ExposureKinds.RewriteIncomplete, KeyStateKinds.RetiredKeyKept, ExposureKinds.FormerKeyCopied,
        KeyStateKinds.RegistryStray,
    ];

    /// <summary>The harm and the description of each kind, the most harmful first.</summary>
    public static ImmutableArray<(string Kind, Harm Harm, string Meaning)> All { get; } =
    [
        (KeyOnDisk, ExposesData, "an unwrapped key is on the disk or in the node's output"),
        (StorageNonce, ExposesData, "a nonce is used twice under a storage key"),
        (RaftNonce, ExposesData, "a nonce is used twice under a raft key"),
        (ClearStore, ExposesData, "a value is stored in cleartext after the storage cutover"),
        (ClearLog, ExposesData, "a value is in the Raft log in cleartext after the raft cutover"),
        (ClearEntry, ExposesData, "a log entry follows the raft cutover in cleartext"),
        (Undecryptable, LosesData, "a row or log entry does not decrypt with the key that it names"),
        (WrongValue, LosesData, "a read returns a value that was never written"),
        (LostWrite, LosesData, "an acknowledged write that overlapped a key change is lost"),
        (LostPut, LosesData, "an acknowledged RawPut is lost"),
        (LostSet, LosesData, "an acknowledged SET is lost"),
        (RowChanged, LosesData, "a stored value, deletion or expiry is not as it was written"),
        (Unreadable, LosesData, "an acknowledged value cannot be read"),
        .. OfKeyOperations.Select(kind => (kind.Name, kind.Mechanism!.Harm, kind.Mechanism.What)),
        (Stops, StopsNodes, "an undamaged node exits or refuses to start"),
        (PeerStops, StopsNodes, "the other, undamaged node exits or refuses to start"),
        (Crashes, StopsNodes, "a node crashes on bad input"),
        (NotServing, StopsNodes, "an undamaged node does not serve"),
        (RewriteFails, StopsNodes, "a rewrite of undamaged rows ends with an error"),
        (ChangedTwice, WrongAnswer, "two overlapping calls both say that they made one change"),
        (Unconfirmed, WrongAnswer, "a leader that is cut off accepts a key change"),
        (StaleStatus, WrongAnswer, "a status has the old key, and an index that covers the rotation"),
        (BudgetExceeded, ExposesData, "writes are accepted beyond 90 % of a key's budget"),
        (BackupMisjudged, LosesData, "a whole backup is rejected, or one that cannot be read passes"),
        (DamageUnreported, LosesData, "a rewrite ends without an error, although a row cannot be read"),
    ];

    private static readonly Dictionary<string, int> Ranks =
        All.Index().ToDictionary(one => one.Item.Kind, one => one.Index, StringComparer.Ordinal);

    public static (string Kind, string Detail) Split(string violation) =>
        violation.Split(": ", 2) is [var kind, var detail] ? (kind, detail) : (violation, "");

    /// <summary>Returns the position of a violation's kind in <see cref="All"/>, or -1 if it is unknown.</summary>
    public static int Rank(string violation) => Ranks.GetValueOrDefault(Split(violation).Kind, -1);

    public static Harm HarmOf(string violation) => All[Rank(violation)].Harm;

    /// <summary>Says what should have held instead.</summary>
    public static string DescribeExpected(string violation) => Split(violation).Kind switch
    {
        BudgetExceeded => "writes are refused until a rotation",
        BackupMisjudged => "a backup passes if it can be restored",
        RowChanged => "every version of every key keeps its value, deletion and expiry",
        DamageUnreported => "a rewrite reports a row that it cannot read",
        RewriteFails => "a rewrite copes with every kind of row",
        Unconfirmed => "a leader answers a key change only after a quorum has confirmed that it leads",
        StaleStatus => "a status has every key change up to its index",
        KeyOnDisk => "keys are only stored wrapped",
        Crashes => "a node refuses bad input with an error",
        ChangedTwice => "at most one of two overlapping calls says that it made a change",
        ClearEntry => "every entry after the raft cutover is encrypted",
        StorageNonce or RaftNonce => "each nonce is used once",
        ClearStore or ClearLog => "every value that is written after the cutover is encrypted",
        Stops or PeerStops or NotServing => "a node that is undamaged or repaired serves",
        var name when Array.Find(OfKeyOperations, kind => kind.Name == name) is { } kind => kind.Mechanism!.Expected!,
        _ => "every acknowledged value can be read",
    };

    public static string Describe(string violation) =>
        All[Rank(violation)].Meaning + violation[Split(violation).Kind.Length..];
}

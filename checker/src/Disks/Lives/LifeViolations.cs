using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Lives;

/// <summary>
/// The kinds of violation checked after each step in a sequence of admin calls and restarts. A violation is written
/// <c>kind</c> or <c>kind: detail</c>.
/// </summary>
internal static class LifeViolations
{
    public const string Stops = "stops", PeerStops = "peer-stops", NotServing = "not-serving";
    public const string LostSet = "lost-set", LostPut = "lost-put", Unreadable = "unreadable";
    public const string WrongValue = "wrong-value", KeyOnDisk = "key-on-disk", Undecryptable = "undecryptable";
    public const string ClearEntry = "cleartext-entry", LostWrite = "lost-write", ChangedTwice = "changed-twice";
    public const string ClearStore = "cleartext-in-store", ClearLog = "cleartext-in-log";
    public const string StorageNonce = "storage-nonce-reused", RaftNonce = "raft-nonce-reused";
    public const string BudgetExceeded = "budget-exceeded", BackupMisjudged = "backup-misjudged";

    private static readonly FindingKind[] OfKeyOperations =
    [
        KeyStateKinds.RetiredKeyNeeded, KeyStateKinds.KeyChanged, KeyStateKinds.RewrapIncomplete,
        ExposureKinds.RewriteIncomplete, KeyStateKinds.RetiredKeyKept, ExposureKinds.FormerKeyCopied,
        KeyStateKinds.RegistryStray,
    ];

    /// <summary>The description of each kind, the most harmful first.</summary>
    public static ImmutableArray<(string Kind, string Meaning)> All { get; } =
    [
        (KeyOnDisk, "an unwrapped key is on the disk or in the node's output"),
        (StorageNonce, "a nonce is used twice under a storage key"),
        (RaftNonce, "a nonce is used twice under a raft key"),
        (ClearStore, "a value is stored in cleartext after the storage cutover"),
        (ClearLog, "a value is in the Raft log in cleartext after the raft cutover"),
        (ClearEntry, "a key change or a registration follows the raft cutover in cleartext"),
        (Undecryptable, "a row or log entry does not decrypt with the key that it names"),
        (WrongValue, "a read returns a value that was never written"),
        (LostWrite, "an acknowledged write that overlapped a key change is lost"),
        (LostPut, "an acknowledged RawPut is lost"),
        (LostSet, "an acknowledged SET is lost"),
        (Unreadable, "an acknowledged value cannot be read"),
        .. OfKeyOperations.Select(kind => (kind.Name, kind.Mechanism!.What)),
        (Stops, "an undamaged node exits or refuses to start"),
        (PeerStops, "the other, undamaged node exits or refuses to start"),
        (NotServing, "an undamaged node does not serve"),
        (ChangedTwice, "two overlapping calls both say that they made one change"),
        (BudgetExceeded, "writes are accepted beyond 90 % of a key's budget"),
        (BackupMisjudged, "a whole backup is rejected, or an encrypted one without its sidecar passes"),
    ];

    public static (string Kind, string Detail) Split(string violation) =>
        violation.Split(": ", 2) is [var kind, var detail] ? (kind, detail) : (violation, "");

    /// <summary>Returns the position of a violation's kind in <see cref="All"/>, or -1 if it is unknown.</summary>
    public static int Rank(string violation) => All.Select(one => one.Kind).ToList().IndexOf(Split(violation).Kind);

    /// <summary>Says what should have held instead.</summary>
    public static string DescribeExpected(string violation) => Split(violation).Kind switch
    {
        BudgetExceeded => "writes are refused until a rotation",
        BackupMisjudged => "a backup passes if it can be restored",
        KeyOnDisk => "keys are only stored wrapped",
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

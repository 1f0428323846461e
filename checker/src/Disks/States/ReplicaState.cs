using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.States;

/// <summary>The complete contents of a node's store or snapshot at one Raft index.</summary>
/// <param name="Label">The capture.</param>
/// <param name="File">The file, or the folder of several.</param>
/// <param name="IsSnapshot">Whether it is a snapshot, at exactly <see cref="Index"/>.</param>
/// <param name="Read">The rows in the order of their keys.</param>
internal sealed record ReplicaState(
    string Node,
    string Label,
    string File,
    StoreMeta Meta,
    ulong Index,
    bool IsSnapshot,
    Func<IEnumerable<StoredRow>> Read);

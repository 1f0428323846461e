using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>Detects data encrypted with a key after that key was rotated out (D-56, D-163).</summary>
/// <remarks>
/// Rows are encrypted when applied, so they must respect every earlier rotation. Proposals are encrypted before their
/// index is known, so only those provably made after the proposer applied the rotation count. A partitioned leader may
/// never learn that a rotation committed, so its lost entries are ignored.
/// </remarks>
internal sealed class RetiredKeys(RunRecord run, DiskKeys keys, Rotations rotations)
{
    /// <summary>
    /// The assumed maximum number of concurrent proposals. After a new key's first use, this many later nonces may
    /// still be used with the old key.
    /// </summary>
    internal const ulong InFlight = 256;

    /// <summary>The storage keys in the order in which they became active, with the time at which that was confirmed.</summary>
    private readonly List<(long Time, uint Key)> _storageKeys =
    [
        .. from happened in run.Timeline
           let key = (happened.Data as RolloutEnded)?.StorageKey
           where key is not null
           select (happened.Time, key.Value),
    ];

    /// <summary>
    /// Whether the storage key was rotated more than once. A value's rollout phase then no longer identifies its key.
    /// </summary>
    private readonly bool _isRotatedAgain =
        run.Timeline.Count(happened => happened is { Kind: RunEventKind.RolloutBegin, Name: "rotate-storage" }) > 1;

    private readonly Dictionary<(string Log, ushort Node, uint Key), (ushort Epoch, ulong Count)> _firstUse = [];

    /// <summary>The entries that each leader proposed after each rotation, with their values.</summary>
    private readonly Dictionary<(string Log, ushort Node, ulong Term, ulong Rotation), Proposals> _proposed = [];

    /// <summary>Whether this is the only Raft group, so that no value can have come from another.</summary>
    public bool IsOnlyGroup { get; init; } = true;

    private FirstEntries Firsts =>
        field ??= new FirstEntries(run, CommittedLog.Of(run), new Origins(keys, WrittenValues.In(run)));

    /// <summary>
    /// Checks whether a storage key was rotated out before a value was written. Always false outside the default group,
    /// since other groups apply entries independently of the rotation.
    /// </summary>
    public bool SealedLate(KnownKey key, WrittenValue value) =>
        keys.IsDefaultGroup && key.Purpose == KeyPurpose.Storage
        && (_isRotatedAgain ? WasReplacedBefore(key, value) : IsAfter(value, Phase.RotatedStorage) && IsBeforeRotation(key));

    /// <summary>Checks whether the Raft logs hold both a row's entry and the rotation that replaced its key.</summary>
    public bool IsDecidedByLog(KnownKey key, ulong? index) =>
        index is { } at && (rotations.Retired(key, at) ?? rotations.Retired(key, ulong.MaxValue)) is not null;

    /// <summary>
    /// Describes the proof that a log entry was encrypted with an already replaced key, or returns null. Call it for
    /// each log's entries in order.
    /// </summary>
    /// <param name="log">Identifies the log.</param>
    /// <param name="entry">The entry, above the raft cutover.</param>
    /// <param name="carried">The client values in the entry.</param>
    public string? FindLateUse(string log, WalEntry entry, KnownKey key, Nonce nonce, IReadOnlyList<WrittenValue> carried)
    {
        if (rotations.IsLost(entry))
            return null;
        var leader = (log, nonce.Node, entry.Term, rotations.Below(KeyPurpose.Raft, entry.Index));
        if (!_proposed.TryGetValue(leader, out var earlier))
            _proposed[leader] = earlier = new Proposals();
        var why = rotations.Retired(key, entry.Index) is { } rotation && entry.Term >= rotation.Term
            ? ProveLateUse(log, earlier, nonce, carried, (rotation.Index, rotation.Key))
            : null;
        _firstUse.TryAdd((log, nonce.Node, key.Id), (nonce.Epoch, nonce.Count));
        earlier.Undated.AddRange(carried.Select(value => (entry.Index, value)));
        return why;
    }

    private string? ProveLateUse(
        string log,
        Proposals earlier,
        Nonce nonce,
        IReadOnlyList<WrittenValue> carried,
        (ulong Index, uint Key) rotation)
    {
        if (_firstUse.TryGetValue((log, nonce.Node, rotation.Key), out var first) && (nonce.Epoch > first.Epoch || (nonce.Epoch == first.Epoch && nonce.Count > first.Count + InFlight)))
            return $"although its writer had already used key {rotation.Key}, which replaced it at index "
                + $"{rotation.Index}";

        // A leader responds only after applying. So a write invoked after its response to an entry above the rotation
        // must use the new key, unless another node encrypted it.
        foreach (var (index, value) in earlier.Undated)
        {
            if (value.Settled < earlier.FirstAnswer && WasWrittenBy(index, value, rotation.Key))
                earlier.FirstAnswer = value.Settled.Value;
        }

        earlier.Undated.Clear();
        return carried.Any(value => value.Invoked > earlier.FirstAnswer)
            ? $"although it was written after key {rotation.Key} had replaced that key at index {rotation.Index}"
            : null;
    }

    /// <summary>
    /// Checks whether an entry after the rotation to a key wrote a value, and did not just repeat it. Where another log
    /// or a compacted entry may have held it first, the value must be younger than the rotation.
    /// </summary>
    private bool WasWrittenBy(ulong index, WrittenValue value, uint newKey) => Firsts.IsFirst(value, index)
        && ((IsOnlyGroup && Firsts.HasAllBefore(index))
            || (value.Invoked is { } invoked && run.History.FindFrom(invoked)?.Time
                > run.Timeline.FirstOrDefault(step => (step.Data as RolloutEnded)?.RaftKey == newKey)?.Time));

    private bool IsAfter(WrittenValue value, string rotated) => run.PhasesReached.IndexOf(rotated) is >= 0 and var at && run.PhasesReached.IndexOf(value.Phase) >= at;

    private bool WasReplacedBefore(KnownKey key, WrittenValue value)
    {
        var next = _storageKeys.FindIndex(active => active.Key == key.Id) + 1;
        return next > 0 && next < _storageKeys.Count
            && value.Invoked is { } index && run.History.FindFrom(index)?.Time > _storageKeys[next].Time;
    }

    /// <summary>
    /// Checks whether a key is known to predate the first rotation. Returns false if the logs lack too many rotations
    /// to decide.
    /// </summary>
    private bool IsBeforeRotation(KnownKey key)
    {
        var ids = keys.Ring.Keys.Where(other => other.Purpose == key.Purpose).ToImmutableArray();
        if (rotations.First(key.Purpose) != 0)
            return !rotations.Brought(key) && ids.All(other => other.Id == key.Id || rotations.Brought(other));
        return ids.Length == 2 && !keys.IsActive(key.Id);
    }

    /// <summary>Values are dated only once an entry has an old key, since that reads the logs again.</summary>
    private sealed class Proposals
    {
        public List<(ulong Index, WrittenValue Value)> Undated { get; } = [];

        /// <summary>The history index of the first response to any of the dated entries.</summary>
        public long FirstAnswer { get; set; } = long.MaxValue;
    }
}

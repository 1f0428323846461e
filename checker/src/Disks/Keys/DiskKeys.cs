using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Disks.Keys;

/// <summary>The data keys and cutover indexes from all sidecars of a run, and the keys that it retired.</summary>
internal sealed class DiskKeys : IDisposable
{
    private readonly Dictionary<DiskImage, Sidecar> _sidecars = new(ReferenceEqualityComparer.Instance);

    private readonly Lazy<NodeIdentities> _identities;
    private readonly CaptureMoments _moments;
    private readonly bool _isOneMissing;
    private readonly ImmutableArray<(string RaftId, uint KeyId, ushort Epoch)> _lost;

    /// <param name="run">The disks, or one Raft group's share of them.</param>
    /// <param name="isDefaultGroup">Whether the indexes in the sidecars refer to the log on these disks.</param>
    public DiskKeys(RunRecord run, bool isDefaultGroup = true)
    {
        IsDefaultGroup = isDefaultGroup;
        _identities = new Lazy<NodeIdentities>(() => new NodeIdentities(run));
        _moments = new CaptureMoments(run);
        _lost = [.. NotedSidecar.In(run.Timeline, RunNote.SidecarLost).SelectMany(lost => lost.Epochs.Select(key => (lost.RaftId, key.Key, key.Value)))];
        foreach (var image in run.Disks)
        {
            if (SidecarFile.Of(image) is { } file && SidecarReader.Read(file, out _) is { } sidecar)
                Add(run, image, sidecar);
            else
                _isOneMissing |= SidecarFile.Of(image) is { } unread && SidecarReader.IsOfLaterVersion(unread);
        }

        var duties = NodeDuties.Of(run);
        _isOneMissing |= run.Disks.Any(image => _moments.IsLast(image) && !duties.IsSettled(image) && !_sidecars.ContainsKey(image));
        History = new KeyHistory(run);
        AddHistory(run);
    }

    /// <summary>Every wrapped key that the run is known to have had, and its retirements.</summary>
    public KeyHistory History { get; }

    /// <summary>Every key that could be unwrapped.</summary>
    public KeyRing Ring { get; } = new();

    /// <summary>
    /// Whether the checked Raft group is the default one, to which the sidecars' indexes refer. If not, both cutover
    /// indexes are 0.
    /// </summary>
    public bool IsDefaultGroup { get; }

    /// <summary>Whether any sidecar has passed the storage cutover.</summary>
    public bool HasStorageEnvelope { get; private set; }

    /// <summary>Whether any sidecar has passed the raft cutover.</summary>
    public bool HasRaftEnvelope { get; private set; }

    /// <summary>The Raft index after which stored values are encrypted; 0 if unknown.</summary>
    public ulong StorageCutover { get; private set; }

    /// <summary>The Raft index after which log entries are encrypted; 0 if unknown.</summary>
    public ulong RaftCutover { get; private set; }

    /// <summary>
    /// Checks whether a node's sidecar lists a data key. Assumes so if the sidecar is unreadable. Also assumes so for
    /// captures before the last, whose sidecars may lag or be rolled back.
    /// </summary>
    public bool IsListed(DiskImage image, uint keyId) =>
        !_moments.IsLast(image) || !_sidecars.TryGetValue(image, out var sidecar) || sidecar.Keys.ContainsKey(keyId);

    /// <summary>
    /// Returns a node's highest nonce epoch for a key in any of its sidecars, including deleted ones, or null.
    /// </summary>
    public ushort? EpochOf(ushort node, uint keyId) => _sidecars
        .Where(entry => IdentityOf(entry.Key).Short == node && entry.Value.Keys.ContainsKey(keyId))
        .Select(entry => (ushort)entry.Value.Keys[keyId].LocalEpoch)
        .Concat(_lost.Where(lost => lost.KeyId == keyId && FullNodeId.Short(FullNodeId.Of(lost.RaftId)) == node).Select(lost => lost.Epoch))
        .Max(epoch => (ushort?)epoch);

    /// <summary>Checks whether any sidecar of the last capture lists the key as active.</summary>
    public bool IsActive(uint keyId) => _sidecars.Any(entry => _moments.IsLast(entry.Key) && (entry.Value.ActiveStorage == keyId || entry.Value.ActiveRaft == keyId));

    /// <summary>
    /// Checks whether a key missing from <see cref="Ring"/> may still exist, because a sidecar is missing or the key
    /// could not be unwrapped.
    /// </summary>
    public bool MayExist(uint keyId) => !HasSidecars || _sidecars.Values.Any(sidecar => sidecar.Keys.ContainsKey(keyId));

    /// <summary>
    /// Whether the readable sidecars reveal all keys and cutovers. False if a node that was not at rest lacks its
    /// sidecar. That node alone may have known the latest change.
    /// </summary>
    public bool HasSidecars => _sidecars.Count > 0 && !_isOneMissing;

    /// <summary>Checks whether a key may have been retired, so that only live data can still need it.</summary>
    public bool IsRetired(uint keyId) => History.Retired.Contains(keyId);

    public NodeIdentity IdentityOf(DiskImage image) => _identities.Value[image];

    public Sidecar? SidecarOf(DiskImage image) => _sidecars.GetValueOrDefault(image);

    /// <summary>
    /// Returns the applied Raft index in a node's sidecar. Returns 0 without a sidecar, or for a non-default Raft
    /// group.
    /// </summary>
    public ulong AppliedIndexOf(DiskImage image) => IsDefaultGroup ? SidecarOf(image)?.RaftAppliedIndex ?? 0 : 0;

    public void Dispose() => Ring.Dispose();

    /// <summary>
    /// Reads the logs, and after a retirement adds the keys that no sidecar lists. Each added Raft key may reveal the
    /// rotation to the next one.
    /// </summary>
    private void AddHistory(RunRecord run)
    {
        var listed = _sidecars.Values.SelectMany(WrappedKey.In).ToList();
        History.Wraps.UnionWith(listed);
        for (var known = -1; known < Ring.Keys.Count;)
        {
            known = Ring.Keys.Count;
            foreach (var image in run.Disks.Where(_ => IsDefaultGroup))
                History.AddLog(image, Ring);
            if (History.MayHaveRetired)
                Ring.Add(History.Wraps.Where(IsUnlisted), wrapped => run.Unwrap(wrapped.Span));
        }

        bool IsUnlisted(WrappedKey key) => !listed.Exists(other => other.Id == key.Id);
    }

    private void Add(RunRecord run, DiskImage image, Sidecar sidecar)
    {
        _sidecars[image] = sidecar;
        Ring.Add(sidecar, wrapped => run.Unwrap(wrapped.Span));
        HasStorageEnvelope |= sidecar.StorageEnvelopeActive && sidecar.StorageCutover != 0;
        HasRaftEnvelope |= sidecar.RaftCutover != 0;
        if (!IsDefaultGroup)
            return;
        if (sidecar.StorageEnvelopeActive)
            StorageCutover = Math.Max(StorageCutover, sidecar.StorageCutover);
        RaftCutover = Math.Max(RaftCutover, sidecar.RaftCutover);
    }
}

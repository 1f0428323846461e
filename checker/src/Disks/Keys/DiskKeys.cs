using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Disks.Keys;

/// <summary>What the sidecars of a run say: the keys that each node knows, the keys that any node knows, and the cutovers.</summary>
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
    }

    /// <summary>Every key that could be unwrapped.</summary>
    public KeyRing Ring { get; } = new();

    /// <summary>Whether the indexes in the sidecars refer to this group's log. If not, both cutovers are 0.</summary>
    public bool IsDefaultGroup { get; }

    /// <summary>Whether any sidecar has passed the storage cutover.</summary>
    public bool HasStorageEnvelope { get; private set; }

    /// <summary>Whether any sidecar has passed the raft cutover.</summary>
    public bool HasRaftEnvelope { get; private set; }

    /// <summary>The index above which values are sealed, 0 when no sidecar knows one.</summary>
    public ulong StorageCutover { get; private set; }

    /// <summary>The index above which the log is sealed, 0 when no sidecar knows one.</summary>
    public ulong RaftCutover { get; private set; }

    /// <summary>
    /// Whether a node lists a key; a node whose sidecar cannot be read is not blamed for that here. Nor is one before the last capture: it may have stored what it had not
    /// applied yet, or its sidecar may be an older one that was put back.
    /// </summary>
    public bool IsListed(DiskImage image, uint keyId) =>
        !_moments.IsLast(image) || !_sidecars.TryGetValue(image, out var sidecar) || sidecar.Keys.ContainsKey(keyId);

    /// <summary>The highest epoch under a key that any sidecar of a node shows, or showed before it was taken away.</summary>
    public ushort? EpochOf(ushort node, uint keyId) => _sidecars
        .Where(entry => IdentityOf(entry.Key).Short == node && entry.Value.Keys.ContainsKey(keyId))
        .Select(entry => (ushort)entry.Value.Keys[keyId].LocalEpoch)
        .Concat(_lost.Where(lost => lost.KeyId == keyId && FullNodeId.Short(FullNodeId.Of(lost.RaftId)) == node).Select(lost => lost.Epoch))
        .Max(epoch => (ushort?)epoch);

    /// <summary>Whether any sidecar of the last capture seals under a key.</summary>
    public bool IsActive(uint keyId) => _sidecars.Any(entry => _moments.IsLast(entry.Key) && (entry.Value.ActiveStorage == keyId || entry.Value.ActiveRaft == keyId));

    /// <summary>
    /// Whether it may be for want of evidence that a key is not in <see cref="Ring"/>: the sidecars are not all there, or one lists it and it does not open, which is judged elsewhere.
    /// </summary>
    public bool MayExist(uint keyId) => !HasSidecars || _sidecars.Values.Any(sidecar => sidecar.Keys.ContainsKey(keyId));

    /// <summary>
    /// Whether there are the sidecars to say something about keys and cutovers. A node that was not at rest may have none, and it may have been the only one that knew the last of them.
    /// </summary>
    public bool HasSidecars => _sidecars.Count > 0 && !_isOneMissing;

    /// <summary>Which node a disk is of.</summary>
    public NodeIdentity IdentityOf(DiskImage image) => _identities.Value[image];

    public Sidecar? SidecarOf(DiskImage image) => _sidecars.GetValueOrDefault(image);

    /// <summary>The index of this group's log that a node's sidecar proves it has applied, or 0.</summary>
    public ulong AppliedIndexOf(DiskImage image) => IsDefaultGroup ? SidecarOf(image)?.RaftAppliedIndex ?? 0 : 0;

    public void Dispose() => Ring.Dispose();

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

using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Disks.Keys;

/// <summary>
/// Determines the Raft id of each disk's node. Data folders are named after it (spec §12.5), but copies may be renamed,
/// so names are checked against the disk's member list or the writer registries.
/// </summary>
internal sealed class NodeIdentities
{
    private readonly Dictionary<DiskImage, NodeIdentity> _identities = new(ReferenceEqualityComparer.Instance);
    private readonly Lazy<HashSet<ulong>> _registered;

    public NodeIdentities(RunRecord run)
    {
        _registered = new Lazy<HashSet<ulong>>(() => Registered(run));
        foreach (var image in run.Disks)
            _identities[image] = Identify(image);
        foreach (var same in _identities.GroupBy(entry => (entry.Key.Label, entry.Value.RaftId)).Where(group => group.Count() > 1))
        {
            var names = string.Join(" and ", same.Select(entry => entry.Key.Node).Order(StringComparer.Ordinal));
            foreach (var (image, identity) in same)
                _identities[image] = identity with
                {
                    Doubt =
                    $"the disks given as {names} all belong to {identity.RaftId}, so comparing them proves nothing"
                };
        }
    }

    public NodeIdentity this[DiskImage image] => _identities[image];

    private NodeIdentity Identify(DiskImage image)
    {
        var folder = FolderOf(image);
        if (folder is null || folder == image.Node)
            return folder is null ? OnlyNamed(image) : new NodeIdentity(folder);
        var peers = RaftPeers.Of(image);
        bool IsMember(string name) => peers.IsEmpty ? _registered.Value.Contains(FullNodeId.Of(name)) : peers.Contains(name);
        if (IsMember(folder))
            return new NodeIdentity(folder, IsMember(image.Node) ? $"the disk given as {image.Node} belongs to {folder}, according to its folder name: pass it under that name" : null);
        if (IsMember(image.Node))
            return new NodeIdentity(image.Node);
        var noRegistry = peers.IsEmpty && _registered.Value.Count == 0;
        return noRegistry ? new NodeIdentity(folder) : Unknown(image,
            $"'{image.Node}' or '{folder}' (the name of its folder)", peers);
    }

    /// <summary>
    /// Takes a disk's Raft id from its name on the command line, when no folder name reveals it. The member list or
    /// writer registry must not contradict that id.
    /// </summary>
    private NodeIdentity OnlyNamed(DiskImage image)
    {
        var peers = RaftPeers.Of(image);
        if (peers.IsEmpty ? _registered.Value.Count == 0 || _registered.Value.Contains(FullNodeId.Of(image.Node)) : peers.Contains(image.Node))
            return new NodeIdentity(image.Node);
        return Unknown(image, $"'{image.Node}'", peers);
    }

    private static NodeIdentity Unknown(DiskImage image, string names, IReadOnlyCollection<string> peers)
    {
        var members = peers.Count > 0 ? $" (its members are {string.Join(", ", peers)})" : "";
        return new NodeIdentity(image.Node,
            $"cannot tell which node the disk given as {image.Node} belongs to: the cluster has no member "
                + $"{names}{members}. Pass it under its raft id, as --disk RAFTID=PATH",
            IsKnown: false);
    }

    private static string? FolderOf(DiskImage image)
    {
        foreach (var file in image.Files)
        {
            var parts = file.KnownPath.Split('/');
            var wal = Array.IndexOf(parts, DataPaths.Wal);
            if (wal < 1)
                continue;
            return parts[wal - 1].StartsWith(DataPaths.GroupPrefix, StringComparison.Ordinal) && wal > 1
                ? parts[wal - 2]
                : parts[wal - 1];
        }

        return null;
    }

    private static HashSet<ulong> Registered(RunRecord run)
    {
        // Other checkers report unreadable data.
        var ignored = new AuditNotes();
        var registered = new HashSet<ulong>();
        foreach (var image in run.Disks)
        {
            DiskWalk.Rows(image, ignored, source =>
            {
                foreach (var row in source.Survey().Registry)
                {
                    if (RegistryRow.Parse(row) is { } parsed)
                        registered.Add(parsed.FullNode);
                }
            });
        }

        return registered;
    }
}

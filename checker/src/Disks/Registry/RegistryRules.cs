using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Registry;

/// <summary>The individual invariant checks of the writer registry (spec §5.1, §5.5, §5.6).</summary>
internal sealed class RegistryRules(DiskKeys keys, EndedKeys ended, AuditNotes notes)
{
    /// <summary>The keys under which the suite registered writers in epoch 0 before those keys existed.</summary>
    public HashSet<uint> AnnouncedKeys { get; init; } = [];

    /// <summary>
    /// Whether the log may hold a stale writer registration (epoch 0) that the suite sent and the nodes refused.
    /// </summary>
    public bool HasRefusedStaleCall { get; init; }

    /// <summary>Checks that each registry row has consistent node ids, ordered epochs and an existing key.</summary>
    public void JudgeRows(RegistryState state)
    {
        foreach (var row in state.Rows.Values)
        {
            if (FullNodeId.Short(row.FullNode) != row.Node)
                Found(state, row, KeyStateKinds.RegistryNode,
                    $"lists node {row.Node:x4} under key {row.KeyId} with the full id {row.FullNode:x16}, which does "
                        + "not end in that short id");
            if (row.LastSeen < row.FirstSeen)
                Found(state, row, KeyStateKinds.RegistryEpochs,
                    $"says that {Describe(row)} was last seen in epoch {row.LastSeen}, before its first epoch, "
                        + $"{row.FirstSeen}");
            if (ended.FindRetirement(state, row.KeyId) is { } retired)
                Found(state, row, KeyStateKinds.RegistryStray,
                    $"still lists {Describe(row)}, which log entry {retired} retired");
            else if (keys.Ring.Find(row.KeyId) is null && !keys.MayExist(row.KeyId)
                && !ended.Contains(state.Image.Node, row.KeyId)
                && !(row.LastSeen == 0 && AnnouncedKeys.Contains(row.KeyId)))
                Found(state, row, KeyStateKinds.RegistryStray, $"lists node {row.FullNode:x16} under key {row.KeyId}, which no sidecar lists");
        }
    }

    /// <summary>Checks that no two nodes share a short node id under one key, across all disks.</summary>
    public void JudgeIdentities(IEnumerable<RegistryState> states)
    {
        var owners = new Dictionary<(uint KeyId, ushort Node), (ulong FullNode, RegistryState State)>();
        foreach (var state in states)
        {
            foreach (var (key, row) in state.Rows)
            {
                if (owners.TryAdd(key, (row.FullNode, state)) || owners[key].FullNode == row.FullNode)
                    continue;
                Found(state, row, ExposureKinds.RegistryCollision,
                    $"assigns node id {row.Node:x4} under key {row.KeyId} to {row.FullNode:x16}, but "
                        + $"{owners[key].State.Image.Node} assigns it to {owners[key].FullNode:x16}: both would use "
                        + "the same nonces");
            }
        }
    }

    /// <summary>
    /// Checks one node's writer registry over time: epochs must not decrease, and rows may vanish only with their key.
    /// At equal indexes, the store counts as newer than a snapshot, since the store's recorded index may lag.
    /// </summary>
    public void JudgeOverTime(IEnumerable<RegistryState> states)
    {
        var ordered = states.OrderBy(state => state.Index).ThenBy(state => !state.IsSnapshot).ToList();
        for (var i = 1; i < ordered.Count; i++)
        {
            var (before, after) = (ordered.Take(i).LastOrDefault(state => !state.MayBeAhead), ordered[i]);
            if (before is null)
                continue;
            foreach (var (key, row) in before.Rows)
            {
                if (!after.Rows.TryGetValue(key, out var later))
                    CheckLostRow(before, after, row);
                else if (later.LastSeen < row.LastSeen)
                    Found(after, later, KeyStateKinds.EpochFell,
                        $"went backwards: {Describe(row)} was last seen in epoch {later.LastSeen}, after epoch "
                            + $"{row.LastSeen} in {before.File}");
            }
        }
    }

    private void CheckLostRow(RegistryState before, RegistryState after, RegistryRow row)
    {
        if (!ended.AreGone(after, row.KeyId))
            Found(after, row with { Offset = 0 }, KeyStateKinds.RegistryLost, $"has lost the row of {Describe(row)}, which {before.File} still has");
    }

    /// <summary>
    /// Checks that each committed registration appears in every later registry state, which catches rows lost on all
    /// nodes.
    /// </summary>
    public void JudgeAgainstLog(IReadOnlyList<RegistryState> states, IEnumerable<(ulong Index, Registration Writer)> registered)
    {
        foreach (var (index, writer) in registered)
        {
            foreach (var state in states.Where(state => state.Index > index && state.Rows.Count > 0))
            {
                if (!state.Rows.ContainsKey((writer.KeyId, FullNodeId.Short(writer.FullNode))) && !ended.AreGone(state, writer.KeyId))
                    notes.Violation(
                        new Finding(
                            KeyStateKinds.RegistryLost,
                            $"the writer registry of {state.Image.Node} at index {state.Index} is missing node "
                                + $"{writer.FullNode:x16} under key {writer.KeyId}, which log entry {index} "
                                + $"registers")
                        {
                            Node = state.Image.Node,
                            Capture = state.Image.Label,
                            File = state.File,
                        });
            }
        }
    }

    /// <summary>
    /// Reports writer registry rows that no Raft entry created. A row is checked only if the log is complete from the
    /// entry that introduced its key.
    /// </summary>
    public void JudgeUnlogged(IEnumerable<RegistryState> states, KnownWriters writers, Lazy<LoggedVersions> log)
    {
        foreach (var state in states)
        {
            foreach (var row in state.Rows.Values.Where(row =>
                writers.BroughtAt(row.KeyId) is { } brought
                && brought <= state.Index
                && !writers.IsLogged(row.KeyId, row.Node, row.LastSeen)
                && !IsCarriedOver(row, brought)
                && log.Value.HasAll(brought, Math.Max(state.Index, state.MayBeAhead ? log.Value.Last : 0))
                && !log.Value.HasUnlisted))
                Found(state, row, KeyStateKinds.RegistryNotLogged,
                    $"lists {Describe(row)} in epoch {row.LastSeen}, which no log entry registers, although the log is "
                        + "complete since that key was introduced");
        }

        // Applying a rotation may register the writers of earlier keys under the new one, if every replica does so.
        bool IsCarriedOver(RegistryRow row, ulong brought) => row.LastSeen == 0
            && states.Where(state => state.Index >= brought).All(state => state.Rows.ContainsKey((row.KeyId, row.Node))
                && state.Rows.Keys.Any(old => old.Node == row.Node && !(writers.BroughtAt(old.KeyId) >= brought)));
    }

    /// <summary>
    /// Checks that each writer's registered epochs never decrease in log order, ignoring overwritten entries.
    /// </summary>
    public void JudgeLog(DiskImage image)
    {
        var before = new Dictionary<(uint KeyId, ulong FullNode), Stack<(WalEntry Entry, ushort Epoch)>>();
        var ofKeys = KeyEntries.Of(image, keys).All.Select(entry => entry.Index).ToHashSet();
        DiskWalk.Entries(image, notes, (log, entry) =>
        {
            if (!ofKeys.Contains(entry.Index))
                return;
            foreach (var registration in OpenedEntries.EncryptionOf(entry, keys)?.Registrations ?? [])
            {
                notes.Count("registrations");
                if (HasRefusedStaleCall && registration.Epoch == 0)
                    continue;
                var key = (registration.KeyId, registration.FullNode);
                if (!before.TryGetValue(key, out var standing))
                    before[key] = standing = [];
                while (standing.TryPeek(out var replaced) && (replaced.Entry.Index >= entry.Index || log.Terms.At(replaced.Entry.Index) != replaced.Entry.Term))
                    standing.Pop();
                if (standing.TryPeek(out var last) && registration.Epoch < last.Epoch)
                    FoundFalling(image, entry, registration, $"epoch {last.Epoch} in entry {last.Entry.Index}");
                standing.Push((entry, registration.Epoch));
            }
        });
    }

    private void FoundFalling(DiskImage image, WalEntry entry, Registration registration, string before) =>
        notes.Violation(new Finding(KeyStateKinds.EpochFell,
            $"a writer's epoch went backwards: entry {entry.Index} in the Raft log of {image.Node} registers node "
                + $"{registration.FullNode:x16} under key {registration.KeyId} with epoch {registration.Epoch}, after "
                + $"{before}")
        {
            Node = image.Node,
            Capture = image.Label,
            File = entry.File,
            Offset = entry.Offset,
            Key = $"node {registration.FullNode:x16} under key {registration.KeyId}",
        });

    /// <summary>
    /// Checks that a node ends the run registered as a writer under every key in use. Its sidecar's epochs must not be
    /// below the registered ones.
    /// </summary>
    /// <param name="hadTime">Whether the node had the time to register under its newest key.</param>
    /// <param name="hadTimeAgain">Whether it had time to register a new epoch. Defaults to <c>hadTime</c>.</param>
    /// <param name="isSettled">False to check only that epochs did not decrease.</param>
    public void JudgeRest(
        DiskImage image, KnownWriters writers, bool hadTime, bool? hadTimeAgain = null, bool isSettled = true)
    {
        if (keys.SidecarOf(image) is not { } sidecar)
            return;
        var identity = keys.IdentityOf(image);
        if (isSettled && identity.Doubt is { } doubt)
            notes.Doubt(new Finding(EvidenceKinds.NodeUnknown, doubt) { Node = image.Node, Capture = image.Label });
        if (!identity.IsKnown)
            return;
        var (raftId, node) = (identity.RaftId, identity.Short);
        foreach (var (id, key) in sidecar.Keys)
        {
            if (writers.LastSeen(id, node) is not { } lastSeen)
            {
                // Without any registry to look into, nothing is known to be missing from it.
                if (writers.Count > 0 && isSettled && IsInUse(sidecar, id))
                    Unregistered(image, raftId, id, hadTime, $"{raftId} is not registered as a writer under the active key {id}");
            }
            else if (lastSeen < key.LocalEpoch && isSettled && IsInUse(sidecar, id))
            {
                Unregistered(
                    image,
                    raftId,
                    id,
                    hadTimeAgain ?? hadTime,
                    $"{raftId} is in epoch {key.LocalEpoch} under the active key {id}, but only epoch {lastSeen} is registered");
            }
            else if (lastSeen > key.LocalEpoch)
            {
                ReportSidecar(image, id, KeyStateKinds.EpochBehind,
                    $"the sidecar of {raftId} was rolled back: it has epoch {key.LocalEpoch} under key {id}, but epoch "
                        + $"{lastSeen} was registered");
            }
        }
    }

    /// <summary>Whether the disks show a node as a writer under each key that it uses, in its present epoch.</summary>
    public bool IsRegistered(DiskImage image, KnownWriters writers) =>
        keys.SidecarOf(image) is { } sidecar && keys.IdentityOf(image) is { IsKnown: true } identity
        && sidecar.Keys.All(
            key => !IsInUse(sidecar, key.Key) || writers.LastSeen(key.Key, identity.Short) >= key.Value.LocalEpoch);

    /// <summary>
    /// Checks whether a key is active and its envelope enabled, so that writers must register under it.
    /// </summary>
    private static bool IsInUse(Sidecar sidecar, uint id) =>
        (sidecar.StorageEnvelopeActive && id == sidecar.ActiveStorage)
        || (sidecar.RaftCutover != 0 && id == sidecar.ActiveRaft);

    private void Unregistered(DiskImage image, string raftId, uint id, bool hadTime, string message)
    {
        if (hadTime)
            ReportSidecar(image, id, KeyStateKinds.RegistryMissing, message);
        else
            notes.Doubt(
                new Finding(
                    EvidenceKinds.RegistryLate,
                    $"{raftId} was captured too soon after it started or received key {id} to tell whether it "
                        + $"registers as a writer under that key")
                { Node = image.Node, Capture = image.Label });
    }

    private static string Describe(RegistryRow row) => $"node {row.FullNode:x16} under key {row.KeyId}";

    private void ReportSidecar(DiskImage image, uint keyId, string kind, string message)
    {
        var file = SidecarFile.Of(image);
        notes.Violation(new Finding(kind, message)
        {
            Node = image.Node,
            Capture = image.Label,
            File = file?.Path,
            Offset = file is null ? null : SidecarPlace.Of(file, "keys", $"{keyId}"),
            Key = $"keys.{keyId}.local_epoch",
        });
    }

    private void Found(RegistryState state, RegistryRow row, string kind, string what) =>
        notes.Violation(
            new Finding(kind, $"the writer registry of {state.Image.Node} {what}")
            {
                Node = state.Image.Node,
                Capture = state.Image.Label,
                File = state.File,
                Offset = row.Offset,
                Key = row.Key,
            });
}

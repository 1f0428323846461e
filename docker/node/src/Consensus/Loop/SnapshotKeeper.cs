using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Guards;
using Elastickv.Node.Logging;
using Elastickv.Node.Raft;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Wal;
using Elastickv.Proto;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>
/// Takes periodic snapshots, compacts the log and installs the leader's snapshots. Runs on the Raft loop, except that
/// files are written in the background from a read view.
/// </summary>
internal sealed class SnapshotKeeper(
    RaftCore core, WriteAheadLog wal, SnapshotDirectory directory, RowStore rows, ReplicatedState state, NodeCipher? cipher, Tuning tuning,
    Inbox<LoopInput> inbox, NodeLog log, SnapshotSteps steps)
{
    private bool _isWriting;
    private ulong _lastTaken = core.Snapshot.Index;

    /// <summary>
    /// The id of the raft key that was active when the current WAL segment began, as far as this process knows.
    /// </summary>
    private uint _segmentKey;

    /// <summary>The last received snapshot, held until the core accepts or ignores it.</summary>
    private LoopInput.SnapshotArrived? _arrived;

    /// <summary>
    /// Starts a background snapshot once enough entries have been applied. If so configured, takes one synchronously
    /// when a member that the newest snapshot predates has nothing yet.
    /// </summary>
    public void TakeIfDue(ulong membershipIndex)
    {
        var isUrgent = tuning.SnapshotsForNewcomers
            && core.Role == Role.Leader
            && membershipIndex > core.Snapshot.Index
            && membershipIndex <= core.Applied
            && core.TermAt(membershipIndex) > InitialState.FoundingTerm
            && core.Members.Any(member => member.Id != core.Id && member.Match == 0);
        var isDue = !_isWriting && core.Applied >= _lastTaken + tuning.SnapshotCount;
        if (!(isUrgent || isDue) || core.DescribeSnapshot() is not { } metadata)
            return;
        _lastTaken = metadata.Index;
        directory.RemoveRecord(metadata.Index);
        var header = new SnapshotHeader((ulong)state.CeilingMs, cipher?.Sidecar.RaftEnvelopeCutoverIndex ?? 0)
        {
            Checkpoint = SidecarRow.ReadCheckpoint(rows),
        };
        var view = rows.OpenSnapshot();
        if (isUrgent)
        {
            // Before the next batch, which would send a newcomer the log from its beginning.
            Record(Write(metadata, header, view));
            return;
        }

        _isWriting = true;
        _ = Task.Run(() => inbox.Post(Write(metadata, header, view)));
    }

    /// <summary>Handles a finished background write: records the snapshot and compacts the log.</summary>
    public void Written(LoopInput.SnapshotWritten written)
    {
        _isWriting = false;
        Record(written);
    }

    private void Record(LoopInput.SnapshotWritten written)
    {
        if (written.File is null)
        {
            log.Write($"snapshot {written.Metadata.Index} could not be written: {written.Error?.Message}");
            return;
        }

        // The leader's snapshot may have overtaken it.
        if (written.Metadata.Index <= core.Snapshot.Index)
            return;
        directory.Record(written.Metadata, written.File);
        wal.Append(Marker(written.Metadata));
        wal.Sync();
        core.SnapshotTaken(written.Metadata);
        if (tuning.SeparatesRaftKeys)
            SeparateKeys();
        CompactLog();
    }

    /// <summary>Passes a received snapshot to the core, which decides whether to install it.</summary>
    public void Arrived(LoopInput.SnapshotArrived arrived)
    {
        DropArrived();
        _arrived = arrived;
        core.Step(arrived.Message);
    }

    /// <summary>
    /// Persists the snapshot that the core accepted. First updates the sidecar from the leader's, since the skipped
    /// entries may have changed keys.
    /// </summary>
    /// <exception cref="EncryptionException">The snapshot is of another encryption state: halt.</exception>
    public FsmSnapshot MakeDurable(SnapshotMetadata metadata)
    {
        if (_arrived is not { } arrived || arrived.Message.Snapshot != metadata)
            throw new InvalidOperationException($"snapshot {metadata.Index} is to be installed, but its bytes are not here");
        var received = FsmSnapshotReader.Open(arrived.File);
        CatchUpKeys(received, arrived.Sidecar);
        var file = directory.Adopt(arrived.File, metadata.Index);
        _arrived = null;
        steps.PrepareStore(file, rows.Folder);
        directory.Record(metadata, file);
        wal.Append(Marker(metadata));
        _lastTaken = metadata.Index;
        return file;
    }

    /// <summary>Replaces the rows by those of an installed snapshot.</summary>
    public void Restore(SnapshotMetadata metadata, FsmSnapshot file)
    {
        steps.Restore(file, rows);
        state.Restored((long)file.Header.HlcCeiling);
        if (state.AppliedIndex != metadata.Index)
            throw new InvalidDataException($"snapshot {metadata.Index} holds the state of {state.AppliedIndex}");
        log.Write($"installed snapshot {metadata.Index} of term {metadata.Term}");
        log.WriteRaft(
            $"INFO: {core.Id:x} [commit: {metadata.Index}] restored snapshot "
            + $"[index: {metadata.Index}, term: {metadata.Term}]");
    }

    /// <summary>Deletes a received snapshot that was not installed.</summary>
    public void DropArrived()
    {
        if (_arrived is { } unwanted)
            File.Delete(unwanted.File);
        _arrived = null;
    }

    private void CatchUpKeys(FsmSnapshot received, SidecarStateReport? leader)
    {
        if (leader is not null && cipher is not null && steps.Judge(received, cipher) is not null)
        {
            // A wiped member may have sealed values before. Only its rows in the snapshot tell under which epochs.
            if (tuning.SnapshotsForNewcomers && !cipher.Sidecar.IsBootstrapped && state.AppliedIndex == 0)
                cipher.RaiseEpochs(
                    RegisteredEpochs.FirstUnused(received, cipher.Identity), leader.RaftEnvelopeCutoverIndex != 0);
            SidecarCatchUp.Apply(cipher, leader);
        }

        if (steps.Judge(received, cipher) is { } complaint)
            throw complaint;
    }

    private LoopInput.SnapshotWritten Write(SnapshotMetadata metadata, SnapshotHeader header, RowSnapshot view)
    {
        using (view)
        {
            try
            {
                return new(metadata, steps.Write(directory.PathOf(metadata.Index), header, view), null);
            }
            catch (Exception e)
            {
                return new(metadata, null, e);
            }
        }
    }

    /// <summary>
    /// Starts a new WAL segment if the raft key changed. The old key can be retired only once its segments are deleted.
    /// </summary>
    private void SeparateKeys()
    {
        if (cipher is not { IsActive: true, Sidecar.ActiveRaft: var key } || key == _segmentKey)
            return;
        wal.BeginSegment();
        _segmentKey = key;
    }

    private void CompactLog()
    {
        var snapshot = core.Snapshot.Index;
        if (snapshot <= tuning.CatchUpEntries)
            return;
        core.Compact(snapshot - tuning.CatchUpEntries);
        wal.ReleaseBefore(core.FirstIndex);
    }

    private static SnapshotMarker Marker(SnapshotMetadata metadata) => new(metadata.Index, metadata.Term, metadata.ConfState);
}

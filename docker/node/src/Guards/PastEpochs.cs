using System.Collections.Immutable;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Raft;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Guards;

/// <summary>
/// Keeps a follower whose disk was wiped or put back from repeating an earlier process's nonces. Owned by the Raft
/// loop.
/// </summary>
/// <remarks>
/// Only the cluster's log remembers that process. So a follower applies no new entry until it has received the log as
/// far as it reached at the leader's first append, the horizon. If that part shows an epoch that is not below this
/// process's, the node moves to an unused one. A cutover shows epoch 0, which needs no registration of its own.
/// </remarks>
internal sealed class PastEpochs(RaftCore core, NodeCipher cipher)
{
    private readonly (ushort Storage, ushort Raft) _own =
        (cipher.PinnedEpoch(Purpose.Storage), cipher.PinnedEpoch(Purpose.Raft));

    /// <summary>The wrapped raft keys of entries that are not applied yet, and those that were needed.</summary>
    private readonly Dictionary<uint, ImmutableArray<byte>> _announced = [];
    private readonly Keystore _unwrapped = new();

    private (ulong Term, ulong Index)? _horizon;
    private ushort _highest;
    private bool _isRepeated;
    private bool _isAfterRaftCutover = cipher.IsActive;
    private bool _isDone;

    /// <summary>Reads a peer's message, and returns it without its commit index while the horizon is ahead.</summary>
    public Message Filter(Message message)
    {
        _isDone |= core.Role == Role.Leader;
        if (_isDone)
            return message;
        if (message.Type == MessageType.Append && message.Term >= core.Term)
            Read(message);
        return _isDone || _horizon is null ? message : message with { Commit = 0 };
    }

    /// <summary>Reads a received snapshot before it is installed.</summary>
    public void ReadSnapshot(string file)
    {
        if (_isDone)
            return;
        var snapshot = FsmSnapshotReader.Open(file);
        _isAfterRaftCutover |= snapshot.Header.RaftEnvelopeCutover != 0;
        foreach (var row in RegisteredEpochs.List(snapshot, cipher.Identity))
            Note(row.DekId, row.LastSeenEpoch);
        RaiseIfRepeated();
    }

    private void Read(Message append)
    {
        // A later leader may have a shorter log.
        var reach = Math.Max(append.Commit, append.Index);
        if (_horizon?.Term != append.Term)
            _horizon = (append.Term, Math.Min(_horizon?.Index ?? reach, reach));
        if (core.TermAt(append.Index) != append.LogTerm)
            return;
        var horizon = _horizon.Value.Index;
        foreach (var entry in append.Entries.Where(entry => entry.Index > core.Applied && entry.Index <= horizon))
        {
            try
            {
                Read(DriftedTags.Swap(Open(ProposalFraming.FindPayload(entry))).Span);
            }
            catch (EncryptionException)
            {
                // Applying it reports a damaged entry.
            }
        }

        RaiseIfRepeated();
        _isDone = append.Index + (ulong)append.Entries.Length >= horizon;
    }

    private void Read(ReadOnlySpan<byte> payload)
    {
        if (payload is [(byte)Opcode.Bootstrap, ..] && BootstrapEntry.Decode(payload) is var first)
            _announced[first.RaftDekId] = first.WrappedRaft;
        if (payload is [(byte)Opcode.Registration, ..])
            Note(RegistrationEntry.Decode(payload));
        if (payload is not [(byte)Opcode.Rotation, ..])
            return;
        var change = RotationEntry.Decode(payload);
        Note(change.Proposer);
        if (change is { Subtag: RotationSubtag.RotateDek, Purpose: Purpose.Raft })
            _announced[change.DekId] = change.Wrapped;
        if (change.Subtag is RotationSubtag.EnableStorageEnvelope or RotationSubtag.EnableRaftEnvelope)
            Note(change.DekId, epoch: 0);
        _isAfterRaftCutover |= change.Subtag == RotationSubtag.EnableRaftEnvelope;
    }

    private ReadOnlyMemory<byte> Open(ReadOnlyMemory<byte> payload)
    {
        if (!_isAfterRaftCutover || payload.Length < RaftEnvelope.Overhead || payload.Span is not [1, 0, ..])
            return payload;
        var id = Envelope.Split(payload.Span).KeyId;
        if (cipher.Keys.Has(id))
            return RaftEnvelope.Open(cipher.Keys, payload.Span);
        if (_announced.Remove(id, out var wrapped))
            _unwrapped.Set(id, cipher.Unwrap(wrapped.AsSpan()));
        return RaftEnvelope.Open(_unwrapped, payload.Span);
    }

    private void Note(Registration writer)
    {
        if (writer.FullNodeId == cipher.Identity.FullId && writer.LocalEpoch > 0)
            Note(writer.DekId, writer.LocalEpoch);
    }

    private void Note(uint keyId, ushort epoch)
    {
        // A key that was inactive at the start is never used again. Epoch 0 is news only to a process without keys.
        var start = cipher.AtStart;
        var isRaft = keyId == start.ActiveRaft;
        if ((start.Keys.ContainsKey(keyId) && !isRaft && keyId != start.ActiveStorage)
            || (epoch == 0 && start.IsBootstrapped))
        {
            return;
        }

        _highest = Math.Max(_highest, epoch);
        _isRepeated |= epoch >= (isRaft ? _own.Raft : _own.Storage);
    }

    private void RaiseIfRepeated()
    {
        if (_isRepeated)
            cipher.RaiseEpochs(RegisteredEpochs.After(_highest), _isAfterRaftCutover);
    }
}

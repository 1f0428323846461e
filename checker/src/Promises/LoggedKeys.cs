using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>Compares the replies to admin calls with the committed log.</summary>
/// <param name="log">Every committed entry that can be read; null for one that is not about keys.</param>
internal sealed class LoggedKeys(SortedDictionary<ulong, EncryptionEntry?> log)
{
    /// <summary>The first entry that cannot be decoded, and so may have changed the keys.</summary>
    private ulong? FirstUnread { get; init; }

    public static LoggedKeys Read(RunRecord run)
    {
        using var keys = new DiskKeys(run);
        var committed = CommittedLog.Of(run);
        var refused = new RefusedKeyChanges(run, keys);
        var log = new SortedDictionary<ulong, EncryptionEntry?>();
        foreach (var image in run.Disks)
        {
            DiskWalk.Entries(image, new AuditNotes(), entry =>
            {
                if (!log.ContainsKey(entry.Index) && committed.IsCommitted(entry))
                    log[entry.Index] =
                        OpenedEntries.EncryptionOf(entry, keys) is { } change
                        && (change.Kind == EncryptionEntryKind.Registration || !refused.Contains(change)) ? change : null;
            });
        }

        // Without a sidecar that can be read, it is not even known which entries are encrypted.
        var unread = run.Disks.Select(image =>
            SidecarFile.Of(image) is { } file && SidecarReader.IsOfLaterVersion(file)
                ? 0 : KeyEntries.Of(image, keys).FirstUnknown);
        return new LoggedKeys(log) { FirstUnread = unread.Where(at => at != ulong.MaxValue).Min(at => (ulong?)at) };
    }

    /// <summary>
    /// Returns the correct acknowledgement for each logged bootstrap, rotation and cutover, ignoring repeats.
    /// </summary>
    public IEnumerable<KeyChangeAcknowledged> ListChanges() => log
        .Where(entry => entry.Value is { Kind: not EncryptionEntryKind.Registration })
        .Select(entry => new KeyChangeAcknowledged("", entry.Value!.Kind, entry.Value.KeyId, entry.Key))
        .DistinctBy(one => (one.Change, one.Change == EncryptionEntryKind.Rotation ? one.Key : 0));

    /// <summary>
    /// Checks an acknowledged index against the log. Any entry with the same change matches, since calls may be
    /// retried.
    /// </summary>
    public ProbeAnswered Compare(KeyChangeAcknowledged reply) => Choose(
        reply.Probe,
        reply,
        from entry in log
        where entry.Value?.Kind == reply.Change && entry.Value.KeyId == reply.Key
        select reply with { Index = entry.Key });

    /// <summary>
    /// Checks the keys and epochs that a node reported against the Raft log. Nodes read each epoch separately, so each
    /// may match a different log index.
    /// </summary>
    public ProbeAnswered Compare(KeysReported reply)
    {
        var states = Replay(reply).ToList();
        var hasRightEpochs = reply.Keys.Concat(reply.Epochs?.Keys ?? [])
            .All(key => states.Exists(state => FindEpoch(state, key) == FindEpoch(reply, key)));
        return Choose(
            reply.Probe, reply, states.Select(state => hasRightEpochs ? state with { Epochs = reply.Epochs } : state));
    }

    private static uint? FindEpoch(KeysReported state, uint key) =>
        state.Epochs is { } epochs && epochs.TryGetValue(key, out var epoch) ? epoch : null;

    private ProbeAnswered Choose(string probe, EventData reply, IEnumerable<EventData> right)
    {
        var (answer, allowed) = (reply.Describe()!, right.Select(one => one.Describe()).ToList());
        var expected = allowed.Contains(answer) ? answer : allowed.FirstOrDefault();
        var last = (reply as KeysReported)?.Until ?? (reply as KeyChangeAcknowledged)?.Index;
        if (expected != answer && FirstUnread <= last)
            return new(ProbeResult.Inconclusive, "the log has entries of an unknown format") { Probe = probe };
        return expected is null
            ? new(ProbeResult.Inconclusive, "the captured logs lack the entries to compare it with") { Probe = probe }
            : new(ProbeResult.Accepted, answer) { Probe = probe, Expected = expected };
    }

    private static KeysReported Apply(KeysReported state, ulong index, EncryptionEntry entry)
    {
        foreach (var row in entry.Registrations.Where(row => row.FullNode == state.Writer))
            state = state with { Epochs = state.Epochs!.SetItem(row.KeyId, row.Epoch) };
        state = entry.Kind switch
        {
            EncryptionEntryKind.Bootstrap when state.Keys.IsEmpty => state with
            {
                ActiveStorage = entry.KeyId,
                ActiveRaft = entry.Registrations.FirstOrDefault(row => row.KeyId != entry.KeyId)?.KeyId ?? 0,
            },
            EncryptionEntryKind.Rotation when entry.Purpose == KeyPurpose.Raft =>
                state with { ActiveRaft = entry.KeyId },
            EncryptionEntryKind.Rotation => state with { ActiveStorage = entry.KeyId },
            EncryptionEntryKind.EnableStorageEnvelope when entry.KeyId == state.ActiveStorage =>
                state with { StorageEnvelope = true },
            EncryptionEntryKind.EnableRaftEnvelope when entry.KeyId == state.ActiveRaft && state.RaftCutover == 0 =>
                state with { RaftCutover = index },
            _ => state,
        };
        return state with { Keys = [.. state.Keys.Union([state.ActiveStorage, state.ActiveRaft])] };
    }

    /// <summary>
    /// Replays the log to produce the correct reply for each index that the node may have reached during the call.
    /// </summary>
    private IEnumerable<KeysReported> Replay(KeysReported reply)
    {
        var state = new KeysReported(reply.Probe, 0, 0, [])
        {
            StorageEnvelope = false,
            RaftCutover = 0,
            Writer = reply.Writer,
            Epochs = ImmutableSortedDictionary<uint, uint>.Empty,
        };
        var first = log.FirstOrDefault(entry => entry.Value?.Kind == EncryptionEntryKind.Bootstrap).Key;
        if (reply.From < first && reply.Keys.IsEmpty)
            yield return reply with { ActiveStorage = 0, ActiveRaft = 0, StorageEnvelope = false, RaftCutover = 0 };
        for (var index = first; index <= reply.Until && log.TryGetValue(index, out var entry); index++)
        {
            state = entry is null ? state : Apply(state, index, entry);
            if (index < reply.From || (index > reply.From && entry is null))
                continue;
            yield return state with
            {
                StorageEnvelope = reply.StorageEnvelope is null ? null : state.StorageEnvelope,
                RaftCutover = reply.RaftCutover is null ? null : state.RaftCutover,
                Epochs = state.Epochs!.RemoveRange(state.Epochs.Keys.Except(state.Keys)),
            };
        }
    }
}

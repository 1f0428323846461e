using System.Text;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Keys;

/// <summary>
/// The wrapped keys and the retirements in a run's timeline and Raft logs. After a retirement or a rewrap, they are the
/// only record of what the sidecars used to list.
/// </summary>
internal sealed class KeyHistory
{
    private const int MaximumRotationBytes = 4096;

    public KeyHistory(RunRecord run)
    {
        MayHaveRetired = KeyRetirement.IsIn(run.Timeline);
        foreach (var data in run.Timeline.Select(entry => entry.Data))
        {
            if (((data as KeysListed)?.Content ?? (data as SidecarKept)?.Content) is { } content)
            {
                var file = DiskFile.Of(DataPaths.Sidecar, Encoding.UTF8.GetBytes(content));
                Wraps.UnionWith(WrappedKey.In(SidecarReader.Read(file, out _)));
            }

            if (((data as KeysListed)?.Retires ?? (data as KeyOperationCaptured)?.Key) is { } retired)
                Retired.Add(retired);
        }
    }

    public HashSet<WrappedKey> Wraps { get; } = [];

    /// <summary>The keys whose retirement was requested or logged, whether or not it took effect.</summary>
    public HashSet<uint> Retired { get; } = [];

    /// <summary>Whether a retirement, which removes a key from the sidecars and the registry, may have run.</summary>
    public bool MayHaveRetired { get; private set; }

    /// <summary>Adds the key changes of the default group's log that the ring can decrypt.</summary>
    public void AddLog(DiskImage image, KeyRing ring)
    {
        var log = image.Files.Where(file => Places.Of(file.KnownPath) == Place.RaftLog)
            .GroupBy(file => Places.GroupOf(file.KnownPath) ?? 1)
            .Where(group => group.Key > 0).MinBy(group => group.Key);
        if (log is null)
            return;
        var segments = image with { Files = [.. log] };
        var changes = Derived.From(log.First(), (log.Count(), ring.Identity), () => ReadChanges(segments, ring));
        foreach (var change in changes)
        {
            Wraps.UnionWith(EncryptionEntry.KeysOf(change));
            MayHaveRetired |= change.AsSpan().StartsWith(EncryptionEntry.RetirePrefix);
            if (EncryptionEntry.FindRetiredKey(change) is { } retired)
                Retired.Add(retired);
        }
    }

    private static List<byte[]> ReadChanges(DiskImage log, KeyRing ring)
    {
        // Other checkers report unreadable data.
        var changes = new List<byte[]>();
        DiskWalk.Entries(log, new AuditNotes(), entry =>
        {
            if (entry.Type != 0 || !RaftPayload.TryParse(entry.Data, out var payload))
                return;
            var envelope = new Envelope(payload.Body);
            var plain = payload.Body.Length is >= Envelope.Overhead and <= MaximumRotationBytes
                && ring.Find(envelope.KeyId) is { } key
                && ring.TryOpen(key, envelope, AssociatedData.OfRaft(envelope), out var opened)
                    ? opened
                    : payload.Body.Span;
            if (EntryFormat.IsEncryption(plain))
                changes.Add(plain.ToArray());
        });
        return changes;
    }
}

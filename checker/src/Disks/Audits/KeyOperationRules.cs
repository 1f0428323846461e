using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>
/// What one disk must show once its node has applied a rewrite, a rewrap or a retirement (spec §9). Runs and lives
/// share these rules.
/// </summary>
/// <param name="run">The disk and the KEKs.</param>
/// <param name="sidecar">The disk's own sidecar.</param>
/// <param name="known">Every wrapped key that the cluster is known to have had.</param>
internal sealed class KeyOperationRules(
    RunRecord run, Sidecar sidecar, IReadOnlyCollection<WrappedKey> known, AuditNotes notes)
{
    /// <summary>The subject under which the allowed copies of former keys are named.</summary>
    public const string AllowedCopies = "former-keys-in-logs";

    private readonly DiskImage _image = run.Disks[0];

    /// <summary>When the operation was over.</summary>
    public long? Time { get; init; }

    private string SidecarPath => SidecarFile.Of(_image)!.Path;

    public static Finding DescribeUnread(DiskImage image, string part) =>
        new(EvidenceKinds.Unreadable, $"the {part} of {image.Node} in {image.Label} cannot be read")
        {
            Node = image.Node,
            Capture = image.Label,
        };

    /// <summary>Checks that a rewrap kept each key's bytes, and moved every key to the next KEK or none.</summary>
    /// <param name="mustMove">Whether every node had the next KEK.</param>
    public void CheckRewrap(bool mustMove)
    {
        mustMove |= sidecar.Keys.Values.Any(key => IsUnder(run.NextKek, key.Wrapped));
        foreach (var key in WrappedKey.In(sidecar))
        {
            notes.Count(mustMove ? "keys" : "keys-under-same-kek");
            if (mustMove && !IsUnder(run.NextKek, key.Wrapped))
            {
                var what = $"applied a rewrap, but the new KEK does not open key {key.Id}";
                Report(KeyStateKinds.RewrapIncomplete, null, SidecarPath, what);
            }

            var before = known.Where(old => old.Id == key.Id && !old.Equals(key))
                .Select(old => KeyWrap.Unwrap(run.Kek.Span, old.Wrapped.Span)).OfType<byte[]>().ToList();
            if (before.Count > 0 && run.Unwrap(key.Wrapped.Span) is { } bytes && !before.Exists(bytes.SequenceEqual))
                Report(KeyStateKinds.KeyChanged, null, SidecarPath, $"has other bytes for key {key.Id} after a rewrap");
        }
    }

    public void CheckRewrite()
    {
        var active = sidecar.ActiveStorage;
        foreach (var store in ListGroups().Select(live => live.Store!))
        {
            foreach (var (row, key) in ListValues(store).Where(value => value.Key != active))
            {
                var how = key is null ? "in cleartext" : $"under key {key}, and not under key {active}";
                Report(
                    ExposureKinds.RewriteIncomplete,
                    key is null ? "cleartext" : "older key",
                    store.File,
                    $"finished its rewrite, but a row of {PrintableKey.Of(row.UserKey.Span)} is {how}");
            }
        }
    }

    /// <summary>Checks that a key and its writers are gone, and that no <see cref="LiveData"/> needs it.</summary>
    public void CheckRetirement(uint key)
    {
        if (sidecar.Keys.ContainsKey(key))
            Report(KeyStateKinds.RetiredKeyKept, null, SidecarPath, $"still lists key {key} after its retirement");
        foreach (var live in ListGroups())
        {
            foreach (var state in new[] { live.Store, live.Snapshot }.OfType<ReplicaState>())
            {
                var place = state.IsSnapshot ? "snapshot" : "store";
                if (ListValues(state).Count(value => value.Key == key) is > 0 and var rows)
                {
                    var what = $"has {rows} rows under the retired key {key} in its {place}";
                    Report(KeyStateKinds.RetiredKeyNeeded, place, state.File, what);
                }
            }

            if (live.ListEntries(entry => FindKey(entry) == key) is [.., var newest])
            {
                var what = $"needs entry {newest.Index}, under the retired key {key}";
                Report(KeyStateKinds.RetiredKeyNeeded, "raft-log", newest.File, what);
            }

            // A store may be flushed later than the sidecar.
            if (live.Store is { } store && !sidecar.Keys.ContainsKey(key) && store.Index >= sidecar.RaftAppliedIndex
                && store.Read().Any(row => row.Kind == RowKind.Registry && RegistryRow.Parse(row)?.KeyId == key))
            {
                var what = $"still has writers of the retired key {key} in its registry";
                Report(KeyStateKinds.RegistryStray, null, store.File, what);
            }
        }
    }

    /// <summary>
    /// Searches the other files for what the sidecar has given up: retired keys, and wraps under the replaced KEK.
    /// </summary>
    /// <param name="namesAllowed">Whether to search logs and snapshots too, and name those that hold a copy.</param>
    public void CheckCopies(IReadOnlySet<uint> retired, bool namesAllowed)
    {
        var isRewrapped = !sidecar.Keys.IsEmpty && sidecar.Keys.Values.All(key => IsUnder(run.NextKek, key.Wrapped));
        var former = known.Union(KeyCopies.ListInSidecars(_image))
            .Where(key => IsGone(key.Id) || (isRewrapped && IsUnder(run.Kek, key.Wrapped)))
            .ToList();
        var searched = _image.Files.RemoveAll(file => !namesAllowed && KeyCopies.AreAllowedIn(file.KnownPath));
        var copies = KeyCopies.Find(_image with { Files = searched }, former)
            .ToLookup(copy => KeyCopies.AreAllowedIn(
                searched.FirstOrDefault(file => file.Path == copy.File)?.KnownPath ?? copy.File));
        foreach (var (file, keys) in copies[false])
        {
            var variant = keys.Exists(IsGone) ? "retired key" : "old KEK";
            Report(ExposureKinds.FormerKeyCopied, variant, file, $"keeps {Describe(file, keys)}");
        }

        if (copies.Contains(true))
        {
            var files = string.Join("; ", copies[true].Select(copy => Describe(copy.File, copy.Keys)));
            notes.NotApplicable(AllowedCopies, $"until a compaction, {_image.Node} may keep {files}");
        }

        bool IsGone(uint id) => retired.Contains(id) && !sidecar.Keys.ContainsKey(id);

        string Describe(string file, List<uint> keys) => keys.Exists(IsGone)
            ? $"the retired {Name(keys.FindAll(IsGone))} in {file}"
            : $"{Name(keys)} under the old KEK in {file}";

        static string Name(List<uint> keys) => $"{(keys.Count == 1 ? "key" : "keys")} {string.Join(", ", keys)}";
    }

    private static bool IsUnder(ReadOnlyMemory<byte> kek, ReadOnlyMemory<byte> wrapped) =>
        KeyWrap.Unwrap(kek.Span, wrapped.Span) is not null;

    /// <summary>Lists the live data of each Raft group whose store can be read, and reports the other groups.</summary>
    private IEnumerable<LiveData> ListGroups()
    {
        foreach (var live in new RaftGroups(run).All.Select(group => LiveData.Of(group.Run.Disks[0])))
        {
            if (live.Store is not null)
                yield return live;
            else if (!RowSources.AreUnknown(run.Disks))
                notes.Doubt(DescribeUnread(_image, "store"));
        }
    }

    private uint? FindKey(WalEntry entry)
    {
        notes.Count("entries");
        return sidecar.RaftCutover > 0 && entry.Index > sidecar.RaftCutover && entry.Type == 0
            && RaftPayload.TryParse(entry.Data, out var payload)
            && payload.Framing == RaftPayload.Proposal && Envelope.Fits(payload.Body)
                ? new Envelope(payload.Body).KeyId
                : null;
    }

    /// <summary>Lists every value with the id of its data key, which is null for cleartext.</summary>
    private IEnumerable<(StoredRow Row, uint? Key)> ListValues(ReplicaState state)
    {
        foreach (var row in LiveData.ListValues(state))
        {
            notes.Count("rows");
            yield return (row, row.Header.IsSealed && Envelope.Fits(row.Body) ? new Envelope(row.Body).KeyId : null);
        }
    }

    private void Report(string kind, string? variant, string file, string what) =>
        notes.Violation(new Finding(kind, $"{_image.Node} {what}")
        {
            Node = _image.Node,
            Capture = _image.Label,
            File = file,
            Time = Time,
            Variant = variant,
        });
}

using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Checks Raft log entries against spec §3: cleartext up to the cutover, then encrypted exactly once with a Raft key. A
/// stale leader's entries that missed the cutover can never commit and are skipped.
/// </summary>
internal sealed class EntryAuditor(DiskKeys keys, CommittedLog committed, Rotations rotations, NodeDuties duties, Origins origins, RetiredKeys retired, RotationEffect effect, AuditNotes notes)
{
    /// <summary>The name of the counter of undecoded log entries that may write rows.</summary>
    public const string Undecoded = "undecoded-entries";

    /// <summary>Checks every entry in an image's Raft log and returns the fully read log.</summary>
    public WalLog Check(DiskImage image)
    {
        var watch = new CutoverWatch(keys, committed);
        return DiskWalk.Entries(image, notes, (log, entry) => Check(image, log, entry, watch.IsAbove(log, entry)));
    }

    private void Check(DiskImage image, WalLog log, WalEntry entry, bool isAboveCutover)
    {
        notes.Count("wal-entries");
        if (entry.Type != 0 || entry.Data.IsEmpty)
            return;
        if (OpenedEntries.UnknownFraming(entry, keys) is { } format)
        {
            notes.UnknownFormat(image, entry.File, entry.Offset, format);
            return;
        }

        if (!RaftPayload.TryParse(entry.Data, out var payload))
        {
            Report(image, entry, EnvelopeKinds.FramingIllegal, "has no valid framing header");
            return;
        }

        if (payload.Framing != RaftPayload.Proposal)
        {
            // Read contexts are never appended, and configuration changes have another entry type.
            Report(image, entry, EnvelopeKinds.FramingIllegal,
                $"has framing {payload.Framing}, which is not valid for a log entry");
            return;
        }

        if (payload.Body.IsEmpty)
            return;
        if (keys.RaftCutover == 0 || entry.Index <= keys.RaftCutover)
            CheckClear(image, entry, payload.Body);
        else if (isAboveCutover)
            CheckSealed(image, log, entry, payload.Body);
    }

    private void CheckClear(DiskImage image, WalEntry entry, ReadOnlyMemory<byte> body)
    {
        notes.Count("clear-entries");
        if (Envelope.Fits(body) && OpensAsRaft(new Envelope(body)))
            Report(image, entry, EnvelopeKinds.SealedTooEarly,
                $"is encrypted, although it is at or below the raft cutover ({keys.RaftCutover})");
        CheckFormat(image, entry, body.Span);
    }

    private void CheckSealed(DiskImage image, WalLog log, WalEntry entry, ReadOnlyMemory<byte> body)
    {
        var envelope = new Envelope(body);
        if (Envelope.Fits(entry.Data) && OpensAsRaft(new Envelope(entry.Data)))
        {
            Report(image, entry, EnvelopeKinds.FramingSealed, "is encrypted together with its framing header");
            return;
        }

        if (!Envelope.Fits(body) || !envelope.HasRaftVersion || envelope.Flag != 0)
        {
            ReportUnsealed(image, entry, body.Span);
            return;
        }

        notes.Count("sealed-entries");
        var isLeftOver = keys.IsRetired(envelope.KeyId) && !LiveData.Of(image).Contains(entry);
        if (keys.Ring.Find(envelope.KeyId) is not { } key)
        {
            if (isLeftOver)
                notes.Count("unopened-leftovers");
            else if (keys.MayExist(envelope.KeyId))
                notes.KeyNotKnown(image, entry.File, "entries in the Raft log", envelope.KeyId);
            else
                Report(image, entry, EnvelopeKinds.KeyUnknown,
                    $"is encrypted with key {envelope.KeyId}, which no sidecar lists, or is in cleartext");
            return;
        }

        if (!isLeftOver && !keys.IsListed(image, key.Id) && duties.IsSettled(image))
            Report(image, entry, EnvelopeKinds.KeyMissing,
                $"is encrypted with key {key.Id}, which the node's own sidecar does not list");
        if (key.Purpose != KeyPurpose.Raft)
            Report(image, entry, EnvelopeKinds.KeyPurpose,
                $"is encrypted with key {key.Id}, which is a {key.Purpose} key");
        if (!keys.Ring.TryOpen(key, envelope, AssociatedData.OfRaft(envelope), out var plain))
        {
            var (why, variant) = EnvelopeDiagnosis.OfRaft(keys.Ring, key, envelope);
            Report(image, entry, EnvelopeKinds.EnvelopeBroken, $"cannot be decrypted with key {key.Id}: {why}", variant);
            return;
        }

        effect.Take(image, log, entry, key, Nonce.Parse(envelope.NonceBytes), plain.ToArray());
        if (rotations.Of(key) is { } rotation && entry.Index <= rotation.Index && committed.IsCommitted(entry))
            Report(image, entry, EnvelopeKinds.KeyTooEarly,
                $"is encrypted with key {key.Id}, which was not introduced until index {rotation.Index}");
        CheckPlaintext(image, entry, envelope, key, plain);
    }

    /// <summary>
    /// Reports an entry above the cutover that has no envelope: as corrupt if it holds neither a command nor a known
    /// value, otherwise as cleartext.
    /// </summary>
    private void ReportUnsealed(DiskImage image, WalEntry entry, ReadOnlySpan<byte> body)
    {
        if (EntryFormat.Find(body).Kind == EntryKind.Unlisted && origins.In(body).Count == 0)
            Report(image, entry, EnvelopeKinds.EntryCorrupt,
                $"is neither an envelope nor a command: it starts with {body[0]:x2}");
        else
            Report(image, entry, ExposureKinds.ClearAboveCutover,
                $"is in cleartext, although it is above the raft cutover ({keys.RaftCutover})");
    }

    private void CheckPlaintext(DiskImage image, WalEntry entry, Envelope envelope, KnownKey key, ReadOnlySpan<byte> plain)
    {
        notes.Count("opened-entries");
        notes.Count(EnvelopeChecker.OpenedEntries(key.Id));
        if (plain.IsEmpty)
            Report(image, entry, EnvelopeKinds.OpcodeReserved, "has no valid opcode");
        var inner = plain.ToArray();
        CheckFormat(image, entry, inner);
        if (retired.FindLateUse($"{image.Node} {image.Label}", entry, key, Nonce.Parse(envelope.NonceBytes), origins.In(inner)) is { } why)
            Report(image, entry, ExposureKinds.RotatedKeyUsed, $"is encrypted with key {key.Id}, {why}");
        if (Envelope.Fits(inner) && OpensAsRaft(new Envelope(inner)))
            Report(image, entry, EnvelopeKinds.DoubleEnvelope,
                "is encrypted twice: its envelope contains another envelope");
    }

    private void CheckFormat(DiskImage image, WalEntry entry, ReadOnlySpan<byte> plain)
    {
        var decoded = entry.HasUnknownPayload ? default : DecodedEntry.Inspect(plain);
        if (decoded.SkippedField is { } field)
            notes.NotApplicable("new-fields", $"{field.What} is unknown, and was skipped; to list it: {field.Line}");
        if (entry.HasUnknownPayload || decoded.Unlisted is not null || decoded.Claim?.Writes is [_, ..])
            notes.Count(Undecoded);
        if (decoded.Unlisted is not { } format)
            return;

        // A new kind of key change is new cryptography, which the first layer cannot vouch for.
        if (EntryFormat.IsEncryption(plain))
            notes.UnknownFormat(image, entry.File, entry.Offset, format);
        notes.SwitchOff(BlindChecks.LoggedRows, format with { What = $"{format.What} in the Raft log" });
        if (entry.Index == keys.StorageCutover || entry.Index == keys.RaftCutover)
            notes.SwitchOff(BlindChecks.KeyEntries, new("the entry of a cutover"));
    }

    private bool OpensAsRaft(Envelope envelope) =>
        envelope.HasRaftVersion && envelope.Flag == 0 && keys.Ring.Find(envelope.KeyId) is { } key
        && keys.Ring.TryOpen(key, envelope, AssociatedData.OfRaft(envelope), out _);

    private void Report(
        DiskImage image,
        WalEntry entry,
        string kind,
        string what,
        string? variant = null) => notes.Violation(kind, image.Node, _ =>
        origins.WithOrigin(
            new Finding(kind, $"entry {entry.Index} (term {entry.Term}) in the Raft log of {image.Node} {what}")
            {
                Node = image.Node,
                Capture = image.Label,
                File = entry.File,
                Offset = entry.Offset,
                Variant = variant,
            },
            entry));
}

using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Lives;

/// <summary>
/// Checks a disk for cleartext, unwrapped keys and reused nonces after each step in a sequence of admin calls and
/// restarts. It remembers the writes, keys and nonces of earlier steps, and is immutable so that sequences can branch.
/// </summary>
/// <param name="Keks">The key-encryption keys of the cluster.</param>
internal sealed record LifeAudit(ImmutableArray<ReadOnlyMemory<byte>> Keks)
{
    /// <summary>The phases that were acknowledged to the operator, in order.</summary>
    public ImmutableArray<string> Phases { get; init; } = [Phase.Phase0];

    /// <summary>The acknowledged writes, which the node must still have.</summary>
    public ImmutableArray<Canary> Written { get; init; } = [];

    /// <summary>The highest key id that any sidecar has listed, or 0.</summary>
    public uint LastKeyId => Sidecars.SelectMany(sidecar => sidecar.Keys.Keys).DefaultIfEmpty().Max();

    /// <summary>The data keys that a key service has unwrapped, by their wrapped form in Base64.</summary>
    public ImmutableDictionary<string, byte[]?> Served { get; init; } = ImmutableDictionary<string, byte[]?>.Empty;

    /// <summary>The keys whose retirement was acknowledged.</summary>
    public ImmutableHashSet<uint> Retired { get; init; } = [];

    /// <summary>Whether a leader that had the next KEK has acknowledged a rewrap.</summary>
    public bool IsRewrapped { get; init; }

    /// <summary>Whether any sidecar has listed a key under the next KEK.</summary>
    public bool HasUsedNextKek => Sidecars.SelectMany(WrappedKey.In).Any(key => FindKek(key.Wrapped) == 1);

    private ImmutableArray<Sidecar> Sidecars { get; init; } = [];

    /// <summary>The envelopes of every disk so far.</summary>
    public LifeNonces Nonces { get; private init; } = LifeNonces.None;

    public LifeAudit Reach(string phase) => Phases.Contains(phase) ? this : this with { Phases = Phases.Add(phase) };

    public LifeAudit Acknowledge(string key, byte[] value) =>
        this with { Written = Written.Add(new Canary(Phases[^1], key, value, Acked: true)) };

    /// <summary>
    /// Decodes the last disk in <c>images</c>. Also returns a copy of the audit that includes the newly seen keys and
    /// nonces.
    /// </summary>
    public (LifeAudit Audit, DecodedDisk Disk) Add(IReadOnlyList<DiskImage> images)
    {
        var sidecars = images.Select(DecodedDisk.ReadSidecar).OfType<Sidecar>().Aggregate(
            Sidecars, (known, next) => ListKeys([next]).IsSubsetOf(ListKeys(known)) ? known : known.Add(next));
        using var ring = new KeyRing();
        foreach (var sidecar in sidecars)
            ring.Add(sidecar, Unwrap);
        var finder = new EnvelopeFinder(ring, new ValueSearch(Written), keepsKeys: true);
        var carved = images[^1].Files.Select(file => CarvedFile.Read(images[^1], file, finder)).ToList();
        var disk = new DecodedDisk(images[^1], ring)
        {
            IsEncrypted = carved.Exists(file => file.Envelopes.Any(one => one.IsOpened)),
        };
        return (this with { Sidecars = sidecars, Nonces = Nonces.Add(carved) }, disk);
    }

    /// <summary>Returns the <see cref="LifeViolations"/> of a disk that was just added.</summary>
    /// <param name="output">What the node has printed.</param>
    /// <param name="locate">Receives the file and the offset of each exposed value or key.</param>
    public HashSet<string> Check(DecodedDisk disk, string output, Action<string, string>? locate = null)
    {
        var (found, rules) = (new HashSet<string>(StringComparer.Ordinal), new PlacementRules(Phases));
        var keys = ListKeys(Sidecars).Select(key => Unwrap(Convert.FromBase64String(key.Wrapped))).OfType<byte[]>()
            .Concat(Keks.Select(kek => kek.ToArray())).SelectMany(Spell).ToList();
        var contents = disk.Image.Files.Select(file => (file.Path, Places.Of(file.KnownPath), file.ReadContent()))
            .Concat(disk.Rows.Where(row => row.Seal == DecodedDisk.Clear)
                .Select(row => ("a row of the store", Place.Store, (ReadOnlyMemory<byte>)row.Plain)))
            .Append(("the output", Place.NodeLog, Encoding.UTF8.GetBytes(output)));
        foreach (var (name, place, bytes) in contents)
        {
            var clear = place == Place.RaftLog ? LifeViolations.ClearLog : LifeViolations.ClearStore;
            foreach (var one in Written.Where(one => !rules.Allows(rules.Rank(one.Phase), place)))
                Search(clear, $"the value of {one.Key}", one.Value.Span);
            keys.ForEach(key => Search(LifeViolations.KeyOnDisk, "a key", key));

            void Search(string violation, string what, ReadOnlySpan<byte> secret)
            {
                if (bytes.Span.IndexOf(secret) is >= 0 and var offset && found.Add(violation))
                    locate?.Invoke($"{what} is readable on {disk.Image.Node}", $"{name}, offset {offset}");
            }
        }

        if (disk.HasUndecryptable)
            found.Add(LifeViolations.Undecryptable);

        // A row and a log entry that share a nonce violate both kinds.
        foreach (var (first, second) in Nonces.FindReuses())
        {
            var before = found.Count;
            found.UnionWith([NameReuse(first), NameReuse(second)]);
            if (found.Count > before)
                locate?.Invoke("two envelopes have one nonce", NonceUse.DescribeReuse(first, second));
        }

        return found;

        static string NameReuse(NonceUse use) =>
            use.Envelope.IsOfRow ? LifeViolations.StorageNonce : LifeViolations.RaftNonce;
    }

    /// <summary>
    /// Returns the findings of the <see cref="KeyOperationRules"/> for a node that has applied every acknowledged call.
    /// The kind of each is one of the <see cref="LifeViolations"/>.
    /// </summary>
    /// <param name="isRewritten">Whether the node has just finished a rewrite.</param>
    public IEnumerable<Finding> CheckKeyOperations(DecodedDisk disk, bool isRewritten)
    {
        if (disk.Sidecar is null || (Retired.IsEmpty && !IsRewrapped && !isRewritten))
            return [];
        var run = new RunRecord { History = new History([]), Disks = [disk.Image], Kek = Keks[0], NextKek = Keks[^1] };
        var notes = new AuditNotes();
        var rules = new KeyOperationRules(run, disk.Sidecar, [.. Sidecars.SelectMany(WrappedKey.In).Distinct()], notes);
        if (isRewritten)
            rules.CheckRewrite();
        if (IsRewrapped)
            rules.CheckRewrap(mustMove: true);
        foreach (var key in Retired.Order())
            rules.CheckRetirement(key);
        rules.CheckCopies(Retired, namesAllowed: false);
        return notes.Result().Findings.Where(finding => !finding.IsDoubt);
    }

    /// <summary>Says why a copy of a node's files cannot be read with its own sidecar and one KEK, or null.</summary>
    public string? FindUnreadable(DiskImage copy, ReadOnlyMemory<byte> kek)
    {
        var alone = new LifeAudit([kek]);
        var (own, known) = (alone.Add([copy]).Disk, Add([copy]).Disk);
        return own switch
        {
            { Sidecar: null } when known.IsEncrypted => "it is encrypted, and has no sidecar that can be read",
            { Sidecar: { } sidecar } when sidecar.Keys.Values.Any(key => alone.FindKek(key.Wrapped) < 0) =>
                "the KEK does not open each of its keys",
            { HasUndecryptable: true } => "a row or log entry fails its integrity check",

            // A row that no key opens may have a new format.
            _ when CountUnopened(own) > CountUnopened(known) => "its sidecar lacks the key of a row",
            _ => null,
        };

        static int CountUnopened(DecodedDisk disk) => disk.Rows.Count(row => row.Seal == DecodedDisk.Unopened);
    }

    /// <summary>Returns the position among <see cref="Keks"/> of the KEK that unwraps a key, or -1.</summary>
    public int FindKek(ReadOnlyMemory<byte> wrapped) => FindServed(wrapped) is not null
        ? 0
        : Keks.ToList().FindIndex(kek => KeyWrap.Unwrap(kek.Span, wrapped.Span) is not null);

    /// <summary>Returns a key as the first sidecar with its id has listed it, or null.</summary>
    public ReadOnlyMemory<byte>? FindWrapped(uint id) =>
        Sidecars.Select(sidecar => sidecar.Keys.GetValueOrDefault(id)?.Wrapped).FirstOrDefault(key => key is not null);

    /// <summary>Returns the payload of a log entry's data, decrypted if its key is known.</summary>
    public byte[] OpenEntry(ReadOnlyMemory<byte> data)
    {
        if (!RaftPayload.TryParse(data, out var payload) || !Envelope.Fits(payload.Body))
            return payload.Body.ToArray();
        using var ring = new KeyRing();
        foreach (var sidecar in Sidecars)
            ring.Add(sidecar, Unwrap);
        var envelope = new Envelope(payload.Body);
        return ring.Find(envelope.KeyId) is { } key
            && ring.TryOpen(key, envelope, AssociatedData.OfRaft(envelope), out var plain)
                ? plain.ToArray()
                : payload.Body.ToArray();
    }

    public byte[]? FindKey(uint id) => FindWrapped(id) is { } wrapped ? Unwrap(wrapped) : null;

    /// <summary>Lists each wrapped key with its id, since two ids may have the same bytes.</summary>
    private static HashSet<(uint Id, string Wrapped)> ListKeys(IEnumerable<Sidecar> sidecars) =>
    [
        .. sidecars.SelectMany(sidecar => sidecar.Keys)
            .Select(key => (key.Key, Convert.ToBase64String(key.Value.Wrapped.Span))),
    ];

    private static byte[][] Spell(byte[] key) =>
    [
        key,
        Encoding.ASCII.GetBytes(Convert.ToBase64String(key)),
        Encoding.ASCII.GetBytes(Convert.ToHexStringLower(key)),
        Encoding.ASCII.GetBytes(Convert.ToHexString(key)),
    ];

    private byte[]? FindServed(ReadOnlyMemory<byte> wrapped) =>
        Served.IsEmpty ? null : Served.GetValueOrDefault(Convert.ToBase64String(wrapped.Span));

    private byte[]? Unwrap(ReadOnlyMemory<byte> wrapped) => FindServed(wrapped)
        ?? Keks.Select(kek => KeyWrap.Unwrap(kek.Span, wrapped.Span)).FirstOrDefault(key => key is not null);
}

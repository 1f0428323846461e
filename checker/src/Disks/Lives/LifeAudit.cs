using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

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

    private ImmutableArray<Sidecar> Sidecars { get; init; } = [];

    private ImmutableHashSet<SealedNonce> Nonces { get; init; } = [];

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
            Sidecars, (known, next) => ListWrapped([next]).IsSubsetOf(ListWrapped(known)) ? known : known.Add(next));
        using var ring = new KeyRing();
        foreach (var sidecar in sidecars)
            ring.Add(sidecar, Unwrap);
        var disk = new DecodedDisk(images[^1], ring);
        return (this with { Sidecars = sidecars, Nonces = Nonces.Union(disk.Nonces) }, disk);
    }

    /// <summary>Returns the <see cref="LifeViolations"/> of a disk that was just added.</summary>
    /// <param name="output">What the node printed before it exited, if it did.</param>
    public HashSet<string> Check(DecodedDisk disk, string output)
    {
        var (found, rules) = (new HashSet<string>(StringComparer.Ordinal), new PlacementRules(Phases));
        var keys = ListWrapped(Sidecars).Select(wrapped => Unwrap(Convert.FromBase64String(wrapped))).OfType<byte[]>()
            .Concat(Keks.Select(kek => kek.ToArray())).SelectMany(Spell).ToList();
        var contents = disk.Image.Files.Select(file => (Places.Of(file.Path), file.ReadContent()))
            .Concat(disk.Rows.Where(row => row.Seal == DecodedDisk.Clear)
                .Select(row => (Place.Store, (ReadOnlyMemory<byte>)row.Plain)))
            .Append((Place.NodeLog, Encoding.UTF8.GetBytes(output)));
        foreach (var (place, bytes) in contents)
        {
            if (Written.Any(
                one => !rules.Allows(rules.Rank(one.Phase), place) && bytes.Span.IndexOf(one.Value.Span) >= 0))
                found.Add(place == Place.RaftLog ? LifeViolations.ClearLog : LifeViolations.ClearStore);
            if (keys.Exists(key => bytes.Span.IndexOf(key) >= 0))
                found.Add(LifeViolations.KeyOnDisk);
        }

        if (disk.HasUndecryptable)
            found.Add(LifeViolations.Undecryptable);
        using var ledger = new NonceLedger();
        foreach (var one in Nonces)
        {
            if (ledger.Add(one.Key, one.Nonce, new NonceUse(one.Tag, disk.Image, "", 0)) is not null)
                found.Add(one.Purpose == KeyPurpose.Raft ? LifeViolations.RaftNonce : LifeViolations.StorageNonce);
        }

        return found;
    }

    /// <summary>Returns the position among <see cref="Keks"/> of the KEK that unwraps a key, or -1.</summary>
    public int FindKek(ReadOnlyMemory<byte> wrapped) =>
        Keks.ToList().FindIndex(kek => KeyWrap.Unwrap(kek.Span, wrapped.Span) is not null);

    private static HashSet<string> ListWrapped(IEnumerable<Sidecar> sidecars) =>
        [.. sidecars.SelectMany(sidecar => sidecar.Keys.Values, (_, key) => Convert.ToBase64String(key.Wrapped.Span))];

    private static byte[][] Spell(byte[] key) =>
    [
        key,
        Encoding.ASCII.GetBytes(Convert.ToBase64String(key)),
        Encoding.ASCII.GetBytes(Convert.ToHexStringLower(key)),
    ];

    private byte[]? Unwrap(ReadOnlyMemory<byte> wrapped) =>
        Keks.Select(kek => KeyWrap.Unwrap(kek.Span, wrapped.Span)).FirstOrDefault(key => key is not null);
}

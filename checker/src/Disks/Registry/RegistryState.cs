using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Registry;

/// <summary>The contents of the writer registry in one snapshot or store.</summary>
/// <param name="Index">The snapshot's index, or the store's applied index.</param>
/// <param name="Rows">The rows by key and node.</param>
internal sealed record RegistryState(
    DiskImage Image,
    string File,
    ulong Index,
    IReadOnlyDictionary<(uint KeyId, ushort Node), RegistryRow> Rows)
{
    public bool IsSnapshot { get; init; }

    /// <summary>
    /// Whether the registry may include registrations logged after <see cref="Index"/>. Registrations do not advance a
    /// Pebble store's applied index.
    /// </summary>
    public bool MayBeAhead { get; init; }

    /// <summary>Whether the file was only partly readable, so that rows may be missing.</summary>
    public bool IsPart { get; init; }

    /// <summary>Whether any writer is registered under a key.</summary>
    public bool Has(uint keyId) => Rows.Keys.Any(row => row.KeyId == keyId);
}

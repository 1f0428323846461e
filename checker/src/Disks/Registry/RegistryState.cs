using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Registry;

/// <summary>The registry as one snapshot or store shows it.</summary>
/// <param name="Image">The node and capture.</param>
/// <param name="File">The file.</param>
/// <param name="Index">The Raft index that it is the state of: a snapshot's name, or what a store notes about itself.</param>
/// <param name="Rows">The rows by key and node.</param>
internal sealed record RegistryState(
    DiskImage Image,
    string File,
    ulong Index,
    IReadOnlyDictionary<(uint KeyId, ushort Node), RegistryRow> Rows)
{
    public bool IsSnapshot { get; init; }

    /// <summary>
    /// Whether it may hold rows of entries above <see cref="Index"/>: a registration does not move a Pebble store's
    /// applied index.
    /// </summary>
    public bool MayBeAhead { get; init; }

    /// <summary>Whether not all of it could be read, so that rows may seem to be missing.</summary>
    public bool IsPart { get; init; }

    /// <summary>Whether any writer is registered under a key.</summary>
    public bool Has(uint keyId) => Rows.Keys.Any(row => row.KeyId == keyId);
}

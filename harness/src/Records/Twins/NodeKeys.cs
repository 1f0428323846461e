using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>A node's encryption state. It holds key ids, and never key material.</summary>
/// <param name="ActiveStorage">The id of the active storage key, or 0 if there is none.</param>
/// <param name="ActiveRaft">The id of the active Raft key, or 0 if there is none.</param>
/// <param name="Epochs">The node's local epoch for each key id that it holds.</param>
internal sealed record NodeKeys(
    string Id,
    bool Runs,
    uint ActiveStorage,
    uint ActiveRaft,
    bool StorageCutover,
    bool RaftCutover,
    ImmutableSortedDictionary<uint, uint> Epochs);

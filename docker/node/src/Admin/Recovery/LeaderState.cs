using System.Collections.Immutable;

namespace Elastickv.Node.Admin.Recovery;

/// <summary>A consistent view of the leader's encryption state.</summary>
/// <param name="State">The leader's sidecar without epochs, from GetSidecarState.</param>
/// <param name="Registry">The caller's registered epochs by key id, from ResyncSidecar.</param>
public sealed record LeaderState(string Address, Proto.SidecarStateReport State, ImmutableDictionary<uint, uint> Registry);
